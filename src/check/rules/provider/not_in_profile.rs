use crate::check::rules::{ProvidedView, Report};
use crate::gardener::provider::fault::Fault;

use super::unlisted::{self, Entry};

rule!(
    "provider/not-in-profile",
    Provider,
    Error,
    ProviderFault,
    "`providerConfig` has an entry that the CloudProfile does not list, and the extension \
     rejects this."
);

pub(super) fn report(view: &ProvidedView<'_>, fault: &Fault<'_>, entry: Entry<'_>) -> Report {
    let message = format!(
        "`providerConfig` has {}, which `{}` does not have",
        entry.what(),
        entry.list()
    );
    unlisted::report(view, fault, entry, entry.near(view), message)
}
