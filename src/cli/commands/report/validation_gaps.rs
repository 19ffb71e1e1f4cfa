//! Determines which parts of a profile could not be validated.

use cpcap_analysis::Uncertainty;
use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::messages::{self, artifacts};
use cpcap_analysis::profile_errors::ProfileErrors;
use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
use cpcap_analysis::resolution::extension;
use cpcap_analysis::resolution::parents::ParentIndex;
use cpcap_base::advice::Advice;
use cpcap_base::source::{Place, Sources};
use cpcap_gardener::provider;
use cpcap_input::input_errors;
use cpcap_linter::lint::describe_uncertainty;
use cpcap_output::views::unknown::describe_error;

/// Messages about the parts of a profile that were not validated.
#[derive(Debug, Default)]
pub(super) struct ValidationGaps {
    /// Set if no tables can be shown either.
    pub unusable_reason: Option<String>,
    pub others: Vec<String>,
}

impl ValidationGaps {
    pub(super) fn into_messages(self) -> Vec<String> {
        self.unusable_reason.into_iter().chain(self.others).collect()
    }
}

/// Finds the reasons why a profile without findings could still be rejected.
pub(super) fn find_gaps(
    item: &DecodedObject<'_>,
    profile: Result<&EffectiveProfile<'_>, &Uncertainty<'_>>,
    errors: &ProfileErrors,
    parents: &ParentIndex<'_>,
    sources: &Sources,
) -> ValidationGaps {
    let unusable =
        |reason: String| ValidationGaps { unusable_reason: Some(reason), others: Vec::new() };
    if let Some(error) = item.document.problems.iter().find(|problem| problem.kind.rejects()) {
        let place = Place { file: item.file, span: error.span };
        return unusable(describe_uncertainty(&Uncertainty::UnreadableDocument(place), sources));
    }
    let profile = match profile {
        Ok(profile) => profile,
        Err(reason) => return unusable(describe_uncertainty(reason, sources)),
    };
    let unusable_reason = input_errors::explain_unusable(profile.objects(), errors, sources)
        .or_else(|| errors.for_whole_matrix().map(describe_error));
    let mut others = Vec::new();
    let mut profile_and_parent = std::iter::once(profile.item).chain(profile.parent);
    let is_unread = |item: &&DecodedObject<'_>| {
        let provided = parents.provided(item, sources);
        !extension::unreadable_profile_fields(item, provided.as_ref()).is_empty()
    };
    if unusable_reason.is_none()
        && let Some(item) = profile_and_parent.find(is_unread)
    {
        others.push(format!(
            "{}: some fields are unreadable; run {} for details",
            messages::describe_object(item),
            Advice::lint_source(item.source)
        ));
    }
    let provider_type = *profile.profile.provider_type;
    let extension = parents.rules.of(provider_type);
    if !provider_type.is_empty() && extension.and_then(provider::find).is_none() {
        others.push(artifacts::describe_unknown_provider(provider_type));
    }
    ValidationGaps { unusable_reason, others }
}
