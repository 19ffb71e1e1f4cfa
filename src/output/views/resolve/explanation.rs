//! `resolve --explain`: shows for each worker pool what `match` shows for its machine type and image.

use crate::analysis::Snapshot;
use crate::base::config::Preview;
use crate::gardener::capability::WorkerRequirements;
use crate::gardener::matching::{Matcher, QueriedSide, ResolvedQuery};
use crate::ops::resolve::{ResolvedPool, ResolvedShoot};
use crate::output::views::match_::{MappedView, MatchQuery, MatchView, explanations};
use crate::output::{Document, StyledText, TextStyle};

/// Adds the details of a Shoot below its table.
pub(crate) type ShootDetails<'d> = &'d dyn Fn(&ResolvedShoot<'_>, &mut Document);

/// Explains the flavor and the provider image of each pool.
pub(crate) fn explain_pools(
    shoot: &ResolvedShoot<'_>,
    snapshot: &Snapshot<'_>,
    preview: Preview,
    width: usize,
    out: &mut Document,
) {
    let (Some((_, Ok(profile))), Some(manifest)) =
        (snapshot.referred().of(shoot.item), shoot.item.shoot())
    else {
        return;
    };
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
                let view = MatchView::new((profile, &written), lookup, entries, query, file);
                for pair in explanations::list_pairs(&view) {
                    pair.write_selection(&MappedView::new(&view), width, out);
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
