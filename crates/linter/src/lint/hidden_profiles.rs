//! Reports the objects whose profile may be in a document that cannot be read.

use std::sync::Arc;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::resolution::effective_profile::IDENTITY_FIELDS;
use cpcap_analysis::{Snapshot, Uncertainty};
use cpcap_base::finding::{Finding, Origin, Severity};

use crate::rules::namespaced::unknown_parent;
use crate::rules::shoot::unknown_profile;

/// Reports the `items` whose profile is, or may be, an unreadable document of the context. Unlike
/// the input, the context gets no findings that would explain the skipped checks.
pub(super) fn report_unreadable_context<'a>(
    items: &[&'a DecodedObject<'a>],
    snapshot: &Snapshot<'a>,
) -> Vec<Finding> {
    let context = snapshot.context;
    let unreadable: Vec<_> = context.items.iter().filter(|item| !item.unread.is_empty()).collect();
    let hides_profiles = context.hides_profiles() && !snapshot.input.hides_profiles();
    if unreadable.is_empty() && !hides_profiles {
        return Vec::new();
    }
    let mut findings = Vec::new();
    for &item in items {
        let is_unchecked = match snapshot.locate_profile(item) {
            Ok(objects) => objects.find_unreadable(IDENTITY_FIELDS).is_some_and(|(profile, _)| {
                unreadable.iter().any(|other| std::ptr::eq(*other, profile))
            }),
            Err(Uncertainty::MissingProfile(_)) => {
                hides_profiles && item.shoot().is_none_or(|shoot| shoot.profile().is_some())
            }
            Err(_) => false,
        };
        if is_unchecked {
            findings.push(report_hidden_profile(item));
        }
    }
    findings
}

/// Returns the warning that the profile or parent of `item` is not among the readable objects.
pub fn report_hidden_profile(item: &DecodedObject<'_>) -> Finding {
    let rule = if item.is_shoot() { unknown_profile::RULE.name } else { unknown_parent::RULE.name };
    let message = "the profile that this object refers to is not among the readable objects, so \
                   cpcap did not check the object against it";
    let help = "render or fix the file that has the profile, or pass an export with `--stored`";
    let finding = Finding::without_rule(
        rule,
        Severity::Warning,
        Origin::Input,
        item.name_at(),
        message.to_owned(),
    );
    Finding { subject: Arc::clone(item.subject()), help: Some(help.to_owned()), ..finding }
}
