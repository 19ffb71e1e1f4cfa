//! `resolve --explain`: shows for each worker pool what `match` shows for its machine type and image.

use cpcap_analysis::Snapshot;
use cpcap_analysis::merged::visit_merged;
use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
use cpcap_gardener::capability::WorkerRequirements;
use cpcap_gardener::matching::{Matcher, QueriedSide, ResolvedQuery};
use cpcap_ops::match_::{MappedResult, MatchQuery, QueryResult};
use cpcap_ops::resolve::{ResolvedPool, ResolvedShoot};

use crate::views::match_::explanations;
use crate::{Document, StyledText, TextStyle};

/// Explains the flavor and the provider image of each pool, in one document per Shoot.
pub fn explain_shoots(
    shoots: &[ResolvedShoot<'_>],
    snapshot: &Snapshot<'_>,
    width: usize,
) -> Vec<Document> {
    visit_merged(
        [snapshot],
        shoots,
        |shoot| [snapshot.index().referred_by(shoot.item).map(|at| snapshot.objects()[at])],
        |[profile], group| {
            let explain = |shoot: &&ResolvedShoot<'_>| {
                let mut out = Document::default();
                if let Some(profile) = profile {
                    explain_pools(shoot, profile, snapshot, width, &mut out);
                }
                out
            };
            group.iter().map(explain).collect()
        },
    )
}

fn explain_pools<'a>(
    shoot: &ResolvedShoot<'_>,
    profile: &EffectiveProfile<'a>,
    snapshot: &Snapshot<'a>,
    width: usize,
    out: &mut Document,
) {
    let Some(manifest) = shoot.item.shoot() else {
        return;
    };
    let preview = snapshot.preview;
    let written = profile.written(snapshot.parents(), snapshot.sources);
    let regions = [shoot.region];
    for (pool, worker) in shoot.pools.iter().zip(manifest.workers.iter()) {
        out.blank();
        let image = pool.image.value;
        let version = pool.version.value;
        let title = format!("Pool {}: {} × {image} {version}", pool.name, pool.machine_type);
        out.paragraph(0, StyledText::new(title.trim_end(), TextStyle::BOLD));
        let requirements = preview
            .worker_capabilities
            .then(|| WorkerRequirements::of(worker, *manifest.provider.provider_type));
        let matcher = profile.matcher(preview).with_requirements(requirements);
        let entries = match find_entries(&matcher, pool) {
            _ if shoot.unread.is_some() => Err("part of the profile could not be read"),
            entries => entries,
        };
        match entries {
            Ok(entries) => {
                let catalog = profile.catalog().map(|catalog| match requirements {
                    Some(requirements) => catalog.for_worker(requirements),
                    None => catalog,
                });
                let query = MatchQuery {
                    asked: QueriedSide::Pairs,
                    version: Some(version),
                    regions: &regions,
                    in_regions: true,
                    bastion: false,
                    now: shoot.now,
                };
                let lookup = (&matcher, catalog.as_ref());
                let file = shoot.profile_place.file;
                let view = QueryResult::new((profile, &written), lookup, entries, query, file);
                let boot_index = profile.index_hardware(&matcher);
                let mapped = MappedResult::new(&view, Some(&boot_index));
                for pair in explanations::list_pairs(&view) {
                    pair.write_selection(&mapped, width, out);
                }
            }
            Err(reason) => out.paragraph(2, format!("No flavor is selected, because {reason}.")),
        }
    }
}

/// Looks up the machine type and the image version of a pool, or says which is missing.
fn find_entries(
    matcher: &Matcher<'_, '_>,
    pool: &ResolvedPool<'_>,
) -> Result<ResolvedQuery, &'static str> {
    let machine = matcher
        .machines()
        .iter()
        .position(|machine| *machine.machine_type.name == pool.machine_type)
        .ok_or("the profile does not have this machine type")?;
    let version = matcher
        .versions()
        .iter()
        .position(|version| {
            *version.image.name == pool.image.value
                && *version.version.version() == pool.version.value
        })
        .ok_or("the profile does not have this image version")?;
    Ok(ResolvedQuery {
        machines: vec![machine],
        images: vec![matcher.versions()[version].image_index],
        versions: vec![version],
        ..ResolvedQuery::default()
    })
}
