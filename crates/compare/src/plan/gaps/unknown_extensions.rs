//! Reports the changes that only the webhook of an extension can validate, for which cpcap has no rules.
//! An edit within such an extension's configuration is shown for review instead.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::messages::{join_with_and, quoted};
use cpcap_base::config::ProviderRules;
use cpcap_base::coverage::CoverageGap;
use cpcap_base::finding::Finding;
use cpcap_gardener::provider;
use cpcap_gardener::shoot::unknown_extensions::find_unknown_extensions;
use cpcap_linter::rules::provider::unknown_type;
use cpcap_linter::rules::shoot::unchecked_extension;

use crate::impact::{Impact, ImpactEntryKind, ImpactKind};
use crate::plan::gaps::stored_coverage::report_gap;
use crate::plan::pairs::objects::ComparedRevisions;
use crate::plan::results::diagnostics::Diagnostic;
use crate::plan::{ChangeState, ChangedObject};

const HELP: &str = "`--server-dry-run` asks the extension's webhook, if it has one";

/// Returns at most one note for each object. A rejected one needs none.
pub(crate) fn find_unchecked_configs<'a>(
    objects: &[ChangedObject<'a>],
    revisions: &ComparedRevisions<'a>,
    rejections: &[Finding],
) -> Vec<Diagnostic> {
    let rules = &revisions.settings.provider_rules;
    let notes = objects.iter().filter_map(|object| {
        let item = object.item;
        let is_added = object.state == ChangeState::Added;
        if item.is_shoot() {
            return is_added.then(|| report_shoot(item, rules))?;
        }
        let needs_image = object.state == ChangeState::Changed
            && object.unanalyzed.is_empty()
            && object.impacts.iter().any(needs_provider_image);
        let parent = revisions.snapshots.new.locate_profile(item).ok()?.parent;
        (needs_image || is_added && has_provider_config(item))
            .then(|| report_profile(item, parent.unwrap_or(item), rules))?
    });
    notes
        .filter(|note| rejections.iter().all(|error| error.subject_id() != note.subject_id()))
        .map(|note| Diagnostic::gap(CoverageGap::UnknownExtension, note))
        .collect()
}

fn needs_provider_image(impact: &Impact<'_>) -> bool {
    use ImpactEntryKind::{ImageVersion, Region};
    impact.kind() == ImpactKind::Added && matches!(impact.list(), Some(ImageVersion | Region))
}

fn has_provider_config(profile: &DecodedObject<'_>) -> bool {
    profile.cursor().field("spec").field("providerConfig").is_set()
}

/// `root` is the CloudProfile itself, or the parent.
fn report_profile(
    item: &DecodedObject<'_>,
    root: &DecodedObject<'_>,
    rules: &ProviderRules,
) -> Option<Finding> {
    let name = *root.body.profile()?.provider_type;
    let is_unknown = *rules == ProviderRules::ByType && provider::find(name).is_none();
    (is_unknown && (has_provider_config(item) || has_provider_config(root))).then(|| {
        let message = format!(
            "cpcap does not know type {}, so it did not check that `providerConfig` has the images \
             for this change",
            quoted(name)
        );
        report_gap(unknown_type::RULE.name, item, message, HELP)
    })
}

fn report_shoot(item: &DecodedObject<'_>, rules: &ProviderRules) -> Option<Finding> {
    let spec = item.cursor().field("spec");
    let provider = rules.of(*spec.field("provider").field("type").string())?;
    let unknown = find_unknown_extensions(spec, Some(provider)).into_iter();
    let configured = unknown.filter(|extension| !extension.configs.is_empty());
    let names: Vec<_> =
        configured.map(|extension| quoted(*extension.section.field("type").string())).collect();
    (!names.is_empty()).then(|| {
        let names = join_with_and(&names);
        let message = format!("cpcap has no rules for the configuration of {names}");
        report_gap(unchecked_extension::RULE.name, item, message, HELP)
    })
}
