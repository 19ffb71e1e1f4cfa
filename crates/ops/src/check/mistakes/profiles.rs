//! The mistakes that the base of a profile reveals.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};

use cpcap_analysis::landscape::{DecodedObject, InputFile};
use cpcap_analysis::messages::{quoted, quoted_short_list};
use cpcap_base::diagnostic::MistakeKind;
use cpcap_base::finding::{Finding, Severity};
use cpcap_base::model::cloudprofile::{CloudProfile, MachineType};
use cpcap_base::model::object::{ObjectKind, qualified_name};
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::time::Time;
use cpcap_compare::impact::{ImpactEntryKind, ImpactKind};
use cpcap_compare::plan::{ChangeState, ChangedObject, Comparison, LossOwner, MergedProfiles};
use cpcap_compare::verdict::{Assessment, GapSubject, ItemContent, LikelyMistake};
use cpcap_gardener::capability::{ARCHITECTURE, declared_values};
use cpcap_gardener::merge::DEFAULT_ARCHITECTURE;
use cpcap_gardener::provider::config::ProviderVersion;
use cpcap_gardener::provider::machine_names::find_family;
use cpcap_linter::rules::FindingBuilder;
use cpcap_linter::rules::change::resized_machine_type::{self, UsedMachineType};
use cpcap_linter::rules::change::unbootable_pair::UnbootablePair;
use cpcap_linter::rules::change::{
    boot_disk_changed, unbootable_pair, unusual_machine_type, unverified_machine_type,
};
use cpcap_linter::rules::design::{implausible_machine_type, not_in_catalog};
use cpcap_linter::rules::provider::no_artifact;
use cpcap_linter::rules::selection::machine_type_without_image;

use super::build_warning;

/// A message names about this many Shoots.
const NAMED_SHOOTS: usize = 3;

/// Collects what `find` reports for each changed profile that has machine types of its own.
fn review_machine_types(
    comparison: &Comparison<'_>,
    find: impl Fn(&ChangedObject<'_>, &CloudProfile<'_>, MergedProfiles<'_>) -> Option<Vec<Finding>>,
) -> Vec<Finding> {
    let review = |object: &ChangedObject<'_>| {
        let written = object.item.body.profile().filter(|spec| !spec.machine_types.is_empty())?;
        object.with_profiles(|profiles| find(object, written, profiles))
    };
    comparison.objects.iter().filter_map(review).flatten().collect()
}

pub(super) fn find_resized_machine_types(comparison: &Comparison<'_>) -> Vec<Finding> {
    review_machine_types(comparison, |object, written, profiles| {
        let old = profiles.transpose()?.old;
        let provider = *old.profile.provider_type;
        let hardware = object.item.hardware(&old.profile);
        let mut users: BTreeMap<&str, BTreeSet<String>> = BTreeMap::new();
        for change in &object.impacts {
            if let Some(entry) = &change.entry
                && (change.kind(), entry.list)
                    == (ImpactKind::Changed, ImpactEntryKind::MachineType)
                && !change.pools.is_empty()
            {
                let shoots =
                    change.pools.iter().map(|pool| qualified_name(pool.namespace, pool.shoot));
                users.entry(&entry.name).or_default().extend(shoots);
            }
        }
        let mut warnings = Vec::new();
        for (index, new) in written.machine_types.iter().enumerate() {
            let previous = &old.profile.machine_types;
            if let Some(shoots) = users.remove(*new.name)
                && let Some(old) = previous.find(*new.name)
                && let Some(report) = resized_machine_type::check(&UsedMachineType {
                    old,
                    new,
                    provider,
                    hardware: hardware.look_up(*new.name),
                    previous,
                    index,
                    users: quoted_short_list(shoots.iter().map(String::as_str), NAMED_SHOOTS),
                })
            {
                let rule = &resized_machine_type::RULE;
                warnings.extend(build_warning(rule, object.item, report));
            }
        }
        Some(warnings)
    })
}

pub(super) fn find_changed_boot_disks(comparison: &Comparison<'_>) -> Vec<Finding> {
    review_machine_types(comparison, |object, written, profiles| {
        if object.state == ChangeState::Same {
            return None;
        }
        let old = profiles.transpose()?.old;
        let provider = old.artifacts.as_ref().map_or("", |artifacts| artifacts.provider.name);
        let previous: HashMap<_, _> =
            old.profile.machine_types.iter().map(|entry| (*entry.name, entry)).collect();
        let entries = written.machine_types.iter().enumerate();
        let reports = entries.filter_map(|(position, new)| {
            boot_disk_changed::check(provider, previous.get(*new.name)?, new, position)
        });
        let warn = |report| build_warning(&boot_disk_changed::RULE, object.item, report);
        Some(reports.filter_map(warn).collect())
    })
}

pub(super) fn find_unbootable_pairs(comparison: &Comparison<'_>, now: Time) -> Vec<Finding> {
    let review = |object: &ChangedObject<'_>| {
        if object.state == ChangeState::Same {
            return None;
        }
        let written = object.item.body.profile()?;
        let losses = object.list_losses_of(&LossOwner::PairRule).into_iter();
        let reports = losses.filter_map(|lost| {
            let machine_types = lost.profile.list_machine_types(lost.machine_types.iter().copied());
            unbootable_pair::report(
                object.item,
                written,
                &UnbootablePair { loss: &lost.loss, machine_types, projects: &lost.projects },
            )
        });
        let mut reports: Vec<_> = reports.collect();
        // A new project is compared with its parent.
        if object.state == ChangeState::Added
            && object.child.is_none()
            && !written.machine_types.is_empty()
        {
            reports = object.with_profiles(|profiles| {
                Some(unbootable_pair::check_new_profile(profiles.new?, written, now))
            })?;
        }
        let warn = |report| build_warning(&unbootable_pair::RULE, object.item, report);
        Some(reports.into_iter().filter_map(warn).collect::<Vec<_>>())
    };
    comparison.objects.iter().filter_map(review).flatten().collect()
}

/// Covers the NamespacedCloudProfiles that are not among the `linted` files, such as those of an export.
pub(super) fn find_project_types_without_image(
    comparison: &Comparison<'_>,
    linted: &[InputFile],
) -> Vec<Finding> {
    let linted: HashSet<_> = linted.iter().map(|input| input.file).collect();
    let lost = comparison.objects.iter().flat_map(|object| &object.projects.without_image);
    let warnings =
        lost.filter(|(child, _)| !linted.contains(&child.file)).filter_map(|(child, name)| {
            let (span, path) =
                unbootable_pair::locate_machine_type(child.body.profile()?, &[name])?;
            let report = machine_type_without_image::report_loss(span, path, name);
            build_warning(&machine_type_without_image::RULE, child, report)
        });
    warnings.collect()
}

pub(super) fn find_unusual_machine_types(comparison: &Comparison<'_>, now: Time) -> Vec<Finding> {
    let mut warnings = Vec::new();
    for object in comparison.objects.iter().filter(|object| object.state != ChangeState::Same) {
        let Some(written) = object.item.body.profile() else {
            continue;
        };
        let added = list_added_machine_types(object, written);
        if added.is_empty() {
            continue;
        }
        let is_added = |name: &str| added.contains(name);
        let found = object.with_profiles(|profiles| {
            let new = profiles.new?;
            let mut found = find_unverified(object.item, &new.profile, is_added);
            let reports = unusual_machine_type::check(new, written, &added, now);
            let warn = |report| build_warning(&unusual_machine_type::RULE, object.item, report);
            found.extend(reports.into_iter().filter_map(warn));
            Some(found)
        });
        warnings.extend(found.unwrap_or_else(|| find_unverified(object.item, written, is_added)));
    }
    warnings
}

/// Reports the added machine types of `item` that the catalogs of its effective `profile` lack.
fn find_unverified<'a>(
    item: &'a DecodedObject<'a>,
    profile: &'a CloudProfile<'a>,
    is_added: impl Fn(&str) -> bool,
) -> Vec<Finding> {
    let hardware = item.hardware(profile);
    let written =
        item.body.profile().into_iter().flat_map(|spec| spec.machine_types.iter().enumerate());
    written
        .filter(|(_, entry)| is_added(*entry.name))
        .filter_map(|(position, entry)| {
            not_in_catalog::check_machine_type(&hardware, position, entry, "the new machine type")
        })
        .filter_map(|report| build_warning(&unverified_machine_type::RULE, item, report))
        .collect()
}

fn list_added_machine_types<'a>(
    object: &'a ChangedObject<'a>,
    written: &CloudProfile<'a>,
) -> HashSet<&'a str> {
    if object.state == ChangeState::Added {
        return written.machine_types.iter().map(|machine| *machine.name).collect();
    }
    let additions = object.impacts.iter().filter(|change| {
        (change.kind(), change.list()) == (ImpactKind::Added, Some(ImpactEntryKind::MachineType))
    });
    additions.flat_map(|change| change.machine_types.clone()).collect()
}

/// In a family of two, `lint` cannot tell which architecture is wrong. Moves its warning to the
/// machine type that the change touches.
pub(super) fn point_at_changed_architectures(assessment: &mut Assessment<'_>) {
    let comparison = assessment.comparison;
    for item in &mut assessment.items {
        let ItemContent::Finding(finding) = &mut item.content else {
            continue;
        };
        if finding.rule != implausible_machine_type::RULE.name || finding.related.len() != 1 {
            continue;
        }
        let changed = comparison.objects.iter().find_map(|object| {
            let [old, new] = object.profiles?;
            if object.item.object.kind != ObjectKind::CloudProfile
                || finding.subject != *object.item.subject()
            {
                return None;
            }
            let provider = *new.profile.provider_type;
            let name = finding.value.as_deref()?;
            let family = find_family(provider, name)?;
            let members = new.profile.machine_types.iter().enumerate();
            let members: Vec<_> = members
                .filter(|(_, member)| find_family(provider, *member.name) == Some(family))
                .collect();
            let mut changed = members.iter().filter(|(_, member)| {
                !old.profile.machine_types.iter().any(|previous| {
                    *previous.name == *member.name
                        && read_architecture(previous) == read_architecture(member)
                })
            });
            let (index, member) = changed.next()?;
            (members.len() == 2 && changed.next().is_none() && *member.name != name)
                .then(|| (*index, (*member.name).to_owned()))
        });
        if let Some((index, name)) = changed {
            let Finding { place, related, .. } = &mut **finding;
            std::mem::swap(place, &mut related[0].place);
            finding.field = FieldPath::from("spec.machineTypes").index(index).field("name");
            finding.value = Some(name);
        }
    }
}

fn read_architecture<'t>(machine_type: &MachineType<'t>) -> &'t str {
    match declared_values(&machine_type.capabilities, ARCHITECTURE) {
        [only] => only.value,
        _ => machine_type.architecture.unwrap_or(DEFAULT_ARCHITECTURE),
    }
}

/// Finds the added regions in which no version has a provider image. Where `lint` has reported the
/// versions, they are only added to `mistakes`. It takes them for existing problems if they lack another
/// region in the base.
pub(super) fn find_empty_regions(
    assessment: &Assessment<'_>,
    mistakes: &mut Vec<LikelyMistake>,
) -> Vec<Finding> {
    let mut warnings = Vec::new();
    for object in &assessment.comparison.objects {
        let Some([old, new]) = object.profiles else {
            continue;
        };
        let Some(artifacts) = new.artifacts.as_ref() else {
            continue;
        };
        if object.item.object.kind != ObjectKind::CloudProfile
            || !new.has_readable_provider_config()
        {
            continue;
        }
        let known: HashSet<_> = old.profile.regions.iter().map(|old| *old.name).collect();
        let regions = new.profile.regions.iter().enumerate();
        let mut added: Vec<_> =
            regions.filter(|(_, region)| !known.contains(*region.name)).collect();
        let entries = || artifacts.config.entries().map(|(_, _, entry)| entry);
        if added.is_empty()
            || entries()
                .flat_map(ProviderVersion::global_references)
                .any(|image| !image.value.is_empty())
        {
            continue;
        }
        let mappings = entries().flat_map(ProviderVersion::mappings);
        let mapped: HashSet<_> = mappings.map(|mapping| *mapping.name).collect();
        added.retain(|(_, region)| !mapped.is_empty() && !mapped.contains(*region.name));
        let reported = assessment.items.iter().find_map(|item| match &item.content {
            ItemContent::Finding(finding)
                if finding.rule == no_artifact::RULE.name
                    && finding.subject == *object.item.subject() =>
            {
                Some(finding.severity)
            }
            _ => None,
        });
        for (index, region) in added {
            let summary = format!("the new region {} has no provider images", *region.name);
            if let Some(severity) = reported {
                let mistake = LikelyMistake {
                    kind: MistakeKind::Unusable,
                    summary,
                    owner: GapSubject::from(&**object.item.subject()),
                    follows_from_selection: false,
                };
                mistakes.extend((severity > Severity::Note).then_some(mistake));
                continue;
            }
            let message = format!(
                "`providerConfig` has no provider image in the new region {}, so no Shoot gets \
                 nodes there",
                quoted(*region.name)
            );
            let path = FieldPath::from("spec.regions").index(index);
            let report = FindingBuilder::new(region.name.span, path, message)
                .summary(summary)
                .help("add the region to the image versions in `providerConfig`");
            let rule = &no_artifact::RULE;
            warnings.extend(build_warning(rule, object.item, report));
        }
    }
    warnings
}
