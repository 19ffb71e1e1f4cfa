//! Reports what becomes of the dates that a change overrides for a project.

use cpcap_analysis::messages::{format_date, join_truncated};
use cpcap_base::finding::{Finding, Severity};
use cpcap_base::grouping::group_by_key;
use cpcap_base::model::time::Time;
use cpcap_compare::plan::{ChangedObject, Comparison, VersionExtension};
use cpcap_compare::verdict::{Assessment, ItemContent};
use cpcap_gardener::merge::DroppedVersion;
use cpcap_gardener::shoot::ImageVersion;
use cpcap_linter::rules::FindingBuilder;
use cpcap_linter::rules::change::{dropped_override, missed_extension, postponed_upgrade};
use cpcap_linter::rules::namespaced::dropped_on_create;

use super::build_warning;

/// A message names about this many Shoots.
const NAMED_SHOOTS: usize = 8;

/// Finds the overrides that the API server drops, and the Shoots that an extension does not reach.
pub(super) fn find_ineffective_overrides(comparison: &Comparison<'_>, now: Time) -> Vec<Finding> {
    let mut warnings = Vec::new();
    for object in &comparison.objects {
        let Some(written) = object.item.body.profile() else { continue };
        for dropped in object.overrides.dropped.versions_of(written) {
            let report = report_dropped(&dropped, now);
            warnings.extend(build_warning(&dropped_override::RULE, object.item, report));
        }
        for extension in &object.overrides.extensions {
            for (date, shoots) in group_by_key(extension.missed.iter().cloned()) {
                let report = report_missed(object, extension, date, &shoots);
                warnings.extend(build_warning(&missed_extension::RULE, object.item, report));
            }
        }
    }
    warnings
}

/// Removes the note of `lint` about an entry that `warning` reports as dropped.
pub(super) fn remove_repeated_note(assessment: &mut Assessment<'_>, warning: &Finding) {
    if warning.rule == dropped_override::RULE.name {
        assessment.items.retain(|item| match &item.content {
            ItemContent::Finding(note) => {
                note.rule != dropped_on_create::RULE.name
                    || note.severity > Severity::Note
                    || note.place != warning.place
            }
            _ => true,
        });
    }
}

pub(super) fn list_postponed_upgrades(comparison: &Comparison<'_>) -> Vec<Finding> {
    let mut notes = Vec::new();
    for object in &comparison.objects {
        for extension in
            object.overrides.extensions.iter().filter(|known| !known.reached.is_empty())
        {
            let message = format!(
                "the forced upgrade from {} moves from {} to {} for {}",
                name_version(extension.version),
                format_date(extension.previous),
                format_date(extension.date),
                name_shoots(&Vec::from_iter(extension.reached.iter().cloned())),
            );
            let mut report = FindingBuilder::new(extension.span, extension.path.clone(), message);
            if !extension.updated.is_empty() {
                report = report.help(format!(
                    "an automatic update still moves {} in the next maintenance window; to keep the version, turn off `spec.maintenance.autoUpdate`",
                    name_shoots(&Vec::from_iter(extension.updated.iter().cloned())),
                ));
            }
            notes.extend(build_warning(&postponed_upgrade::RULE, object.item, report));
        }
    }
    notes
}

fn report_dropped(dropped: &DroppedVersion<'_, '_>, now: Time) -> FindingBuilder {
    let entry = dropped.version;
    let version = name_version((dropped.image.map_or("", |(_, name)| name), *entry.version));
    let state = entry.classification_at(now);
    let message = format!(
        "the API server drops the new entry for {version}, because it is {state}, so it has no effect"
    );
    FindingBuilder::new(entry.version.span, dropped.list().index(dropped.index), message)
        .summary(format!("the API server drops the new entry for {version}"))
        .value(*entry.version)
        .also(entry.because(), format!("the version is {state} because of this"))
        .help("correct its dates, or remove the entry")
}

fn report_missed(
    object: &ChangedObject<'_>,
    extension: &VersionExtension<'_>,
    date: Time,
    shoots: &[String],
) -> FindingBuilder {
    let version = name_version(extension.version);
    let summary = format!("the extension of {version} does not reach {}", name_shoots(shoots));
    let verb = if shoots.len() == 1 { "it uses" } else { "they use" };
    let message = format!(
        "{summary}, because {verb} another profile; the forced upgrade stays at {}",
        format_date(date)
    );
    let help = format!(
        "set `spec.cloudProfile` to `{{kind: NamespacedCloudProfile, name: {}}}` in each Shoot that needs the extension",
        *object.item.object.meta.name
    );
    FindingBuilder::new(extension.span, extension.path.clone(), message)
        .summary(summary)
        .value(extension.version.1)
        .help(help)
}

fn name_version((image, version): ImageVersion<'_>) -> String {
    format!("{} {version}", if image.is_empty() { "Kubernetes" } else { image })
}

fn name_shoots(shoots: &[String]) -> String {
    join_truncated(shoots, NAMED_SHOOTS, NAMED_SHOOTS)
}
