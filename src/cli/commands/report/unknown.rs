//! What keeps cpcap from judging the whole of a profile.

use crate::analysis::Uncertainty;
use crate::analysis::landscape::Item;
use crate::analysis::messages::{self, artifacts};
use crate::analysis::resolution::parents::Parents;
use crate::analysis::resolution::provided;
use crate::analysis::resolution::usable::Usable;
use crate::base::source::{Place, Sources};
use crate::check::lint::describe_uncertainty;
use crate::cli::input_errors;
use crate::gardener::provider;

/// The reasons, as sentences.
#[derive(Debug, Default)]
pub(super) struct Unknown {
    /// Why there are no tables of the profile either.
    tables: Option<String>,
    others: Vec<String>,
}

impl Unknown {
    pub(super) fn untold(&self) -> Option<&str> {
        self.tables.as_deref()
    }

    pub(super) fn all(self) -> Vec<String> {
        self.tables.into_iter().chain(self.others).collect()
    }
}

/// Why the server may refuse a profile although nothing says so.
pub(super) fn unknown(
    item: &Item<'_>,
    profile: Result<&Usable<'_>, &Uncertainty<'_>>,
    parents: &Parents<'_>,
    sources: &Sources,
) -> Unknown {
    let nothing = |why: String| Unknown {
        tables: Some(why),
        others: Vec::new(),
    };
    if let Some(error) = item
        .document
        .problems
        .iter()
        .find(|problem| problem.kind.rejects())
    {
        let place = Place {
            file: item.file,
            span: error.span,
        };
        return nothing(describe_uncertainty(
            &Uncertainty::UnreadableDocument(place),
            sources,
        ));
    }
    let profile = match profile {
        Ok(profile) => profile,
        Err(reason) => return nothing(describe_uncertainty(reason, sources)),
    };
    let tables = input_errors::explain_unusable(profile, sources);
    let mut others = Vec::new();
    let mut both = std::iter::once(profile.item).chain(profile.parent);
    let is_unread = |item: &&Item<'_>| {
        let provided = parents.provided(item, sources);
        !provided::unread(item, provided.as_ref()).is_empty()
    };
    if tables.is_none()
        && let Some(item) = both.find(is_unread)
    {
        others.push(format!(
            "{}: cpcap could not read all of it; `cpcap lint` says why",
            messages::object(item)
        ));
    }
    let provider_type = *profile.profile.provider_type;
    let extension = parents.rules.of(provider_type);
    if !provider_type.is_empty() && extension.and_then(provider::find).is_none() {
        others.push(artifacts::unknown(provider_type));
    }
    Unknown { tables, others }
}
