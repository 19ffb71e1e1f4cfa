//! A DNS domain belongs to one Shoot, and a default domain is managed by Gardener.

use std::collections::{HashMap, HashSet};

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::messages::quoted;
use cpcap_analysis::neighbors::object::{InputObject, SHOOT, literal};
use cpcap_analysis::resolution::projects::read_project_name;
use cpcap_base::finding::{ErrorType, Finding, Origin, Severity};
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::path::FieldPath;
use cpcap_base::release::Behavior;
use cpcap_base::sort::StableSort as _;
use cpcap_gardener::shoot::unmanaged;

use super::NeighborCheck;
use crate::rules::FindingBuilder;
use crate::rules::shoot::{conflicting_settings, domain_in_use};

const DOMAIN: &str = "spec.dns.domain";
const PROVIDERS: &str = "spec.dns.providers";

/// Lists `b.c` and `c` for `a.b.c`.
fn parent_domains(domain: &str) -> impl Iterator<Item = &str> {
    domain.match_indices('.').map(|(dot, _)| &domain[dot + 1..])
}

/// Reports each Shoot whose domain overlaps that of an older Shoot, or of an earlier manifest.
pub(super) fn check_domains(check: NeighborCheck<'_, '_>, out: &mut Vec<Finding>) {
    let neighbors = check.neighbors;
    // The positions of the undecided Shoots, by their domain and by its parents.
    let mut by_domain: HashMap<&str, Vec<usize>> = HashMap::new();
    let mut by_parent: HashMap<&str, Vec<usize>> = HashMap::new();
    for (index, item) in check.shoots.iter().enumerate() {
        let shoot = InputObject::from(*item);
        let Some(domain) = literal(shoot.get(DOMAIN)) else {
            continue;
        };
        let stored = neighbors.in_store(shoot);
        let is_accepted = stored.is_some_and(|stored| *stored.get(DOMAIN).string() == domain);
        if !is_accepted && check.covers(!neighbors.keeps(shoot, DOMAIN)) {
            by_domain.entry(domain).or_default().push(index);
            for parent in parent_domains(domain) {
                by_parent.entry(parent).or_default().push(index);
            }
        }
    }
    if by_domain.is_empty() {
        return;
    }
    let mut manifests = neighbors.manifests.of_kind(SHOOT).to_vec();
    manifests.retain(|shoot| shoot.get(DOMAIN).is_set());
    manifests.stable_sort_by_key(|shoot| (shoot.source.path(), shoot.id()));
    let (older, newer): (Vec<_>, Vec<_>) =
        manifests.iter().partition(|shoot| neighbors.keeps(**shoot, DOMAIN));
    let stored = neighbors.stored.of_kind(SHOOT).iter();
    let mut is_decided = vec![false; check.shoots.len()];
    for owner in stored.chain(older).chain(newer).copied() {
        let Some(domain) = literal(owner.get(DOMAIN)) else {
            continue;
        };
        let mut decide = |positions: Option<&mut Vec<usize>>| {
            let Some(positions) = positions else { return };
            positions.retain(|&index| {
                let item = check.shoots[index];
                let shoot = InputObject::from(item);
                // The API server skips Shoots of the same name, in any namespace.
                if !is_decided[index] && shoot.name != owner.name {
                    report_overlap(check, item, owner, out);
                    is_decided[index] = true;
                }
                is_decided[index] |= shoot.id() == owner.id();
                !is_decided[index]
            });
        };
        decide(by_parent.get_mut(domain));
        for domain in std::iter::once(domain).chain(parent_domains(domain)) {
            decide(by_domain.get_mut(domain));
        }
    }
}

fn report_overlap<'a>(
    check: NeighborCheck<'_, 'a>,
    item: &'a DecodedObject<'a>,
    owner: InputObject<'a>,
    out: &mut Vec<Finding>,
) {
    let neighbors = check.neighbors;
    let shoot = InputObject::from(item);
    let domain = shoot.get(DOMAIN).string();
    let taken = owner.get(DOMAIN).string();
    let is_equal = *domain == *taken;
    let (error_type, relation) = if is_equal {
        (ErrorType::Duplicate, "is already".to_owned())
    } else {
        (ErrorType::Forbidden, format!("overlaps {},", quoted(*taken)))
    };
    let problem = format!(
        "{} {relation} the domain of Shoot {}",
        quoted(*domain),
        quoted(&owner.qualified())
    );
    let deployment = neighbors.sources.deployment();
    let is_temporary =
        |shoot: InputObject<'_>| deployment.create_only_files.contains(&shoot.file.0);
    // Without configured landscapes, the files may be for different gardens, or be alternatives.
    let is_same_garden = deployment.is_one_landscape
        || shoot.is_deployed_with(owner)
        || neighbors.base.is_some() && (is_equal || shoot.source.is_beside(owner.source));
    let condition = if check.is_stored(owner) {
        let is_deleted = neighbors.is_deleted(owner);
        is_deleted.then_some("until the deletion of that one has finished")
    } else if is_temporary(shoot) && is_temporary(owner) {
        Some("while that one exists")
    } else {
        (!is_same_garden).then_some("if both are in the same garden")
    };
    let report = match condition {
        None => FindingBuilder::new(domain.span, DOMAIN, problem).error(error_type),
        Some(condition) => {
            let message = format!("{problem}, so this Shoot is rejected {condition}");
            FindingBuilder::new(domain.span, DOMAIN, message)
                .severity(Severity::Warning)
                .origin(Origin::Documented)
        }
    };
    let report = report
        .value(*domain)
        .also_in(owner.place(taken.span), "used here")
        .help("choose a domain that is neither above nor below that of another Shoot, or omit the field to get a default domain");
    domain_in_use::RULE.object_reporter(item, out).report(report);
}

fn is_unmanaged(provider: Cursor<'_>) -> bool {
    *provider.field("type").string() == "unmanaged"
}

fn is_primary(provider: Cursor<'_>) -> bool {
    *provider.field("primary").boolean() == Some(true)
}

/// Returns the rest of a domain of the form that Gardener generates, `NAME.PROJECT.…`.
fn strip_generated_prefix<'d>(domain: &'d str, shoot: InputObject<'_>) -> Option<&'d str> {
    let project = read_project_name(shoot).or_else(|| shoot.namespace.strip_prefix("garden-"));
    let project = project.unwrap_or(shoot.namespace);
    let rest = domain.strip_prefix(shoot.name)?.strip_prefix('.')?;
    rest.strip_prefix(project)?.strip_prefix('.')
}

/// Returns the default domain that a running Shoot uses. A custom domain needs a primary provider.
fn find_default_domain<'a>(
    check: NeighborCheck<'_, 'a>,
    shoot: InputObject<'a>,
) -> Option<&'a str> {
    let providers = shoot.get(PROVIDERS).list(|provider| provider).value;
    // In a manifest, the first provider may be the primary one by default.
    let is_stored = check.is_stored(shoot) && shoot.get("spec.seedName").is_set();
    let may_be_custom =
        |provider: Cursor<'a>| !is_stored || is_primary(provider) || is_unmanaged(provider);
    let domain = literal(shoot.get(DOMAIN))?;
    if providers.into_iter().any(may_be_custom) {
        return None;
    }
    strip_generated_prefix(domain, shoot)
}

/// Reports the Shoots that get a primary DNS provider although they have a default domain.
pub(super) fn check_primary_providers<'a>(check: NeighborCheck<'_, 'a>, out: &mut Vec<Finding>) {
    let neighbors = check.neighbors;
    let mut default_domains: Option<HashSet<&str>> = None;
    for item in check.shoots {
        let shoot = InputObject::from(*item);
        let providers = shoot.get(PROVIDERS).list(|provider| provider).value;
        let Some(index) = providers.iter().copied().position(is_primary) else {
            continue;
        };
        if providers.iter().copied().any(is_unmanaged) {
            continue;
        }
        if item.release().has(Behavior::SelfHostedPrimaryProvider)
            && unmanaged::is_self_hosted(item.cursor())
            && !unmanaged::is_unmanaged(item.cursor())
        {
            continue;
        }
        let written = shoot.get(DOMAIN);
        let previous = neighbors.previous(shoot);
        let is_certain = match previous.filter(|previous| previous.get(DOMAIN).is_set()) {
            // A changed domain is an error of its own.
            Some(previous) if written.is_set() && !written.same_as(previous.get(DOMAIN)) => {
                continue;
            }
            Some(previous) if find_default_domain(check, previous).is_none() => continue,
            Some(previous) => check.is_stored(previous),
            None => {
                let suffix = literal(written).and_then(|text| strip_generated_prefix(text, shoot));
                let Some(suffix) = suffix else { continue };
                let known = default_domains.get_or_insert_with(|| {
                    neighbors
                        .stored
                        .of_kind(SHOOT)
                        .iter()
                        .filter_map(|other| find_default_domain(check, *other))
                        .collect()
                });
                if !known.contains(suffix) {
                    continue;
                }
                false
            }
        };
        let is_edited = neighbors.in_base(shoot).is_none_or(|old| !old.has_same_content(shoot));
        if !check.covers(is_edited) {
            continue;
        }
        let owner = if written.is_set() { shoot } else { previous.unwrap_or(shoot) };
        let domain = owner.get(DOMAIN).string();
        let message = format!(
            "a Shoot with a default domain cannot have a primary DNS provider, and {} {} one",
            quoted(*domain),
            if is_certain { "is" } else { "appears to be" }
        );
        let path = FieldPath::from(PROVIDERS).index(index).field("primary");
        let report = FindingBuilder::new(providers[index].field("primary").span(), path, message)
            .also_in(owner.place(domain.span), "has the form NAME.PROJECT.DOMAIN")
            .help("remove `primary`; Gardener manages the records of a default domain itself");
        let report = if is_certain {
            report.origin(Origin::Admission)
        } else {
            report.origin(Origin::Documented).severity(Severity::Warning)
        };
        let rule = &conflicting_settings::RULE;
        rule.object_reporter(item, out).report(report);
    }
}
