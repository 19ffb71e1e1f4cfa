use cpcap_base::config::ProviderRules;
use cpcap_base::finding::Severity;
use cpcap_base::model::cursor::Cursor;
use cpcap_edit::replace_scalar;
use cpcap_gardener::provider;

use crate::rules::{FindingBuilder, ProfileView, Reporter, messages};

rule! {
    name: "provider/unknown-type",
    summary: "A CloudProfile has a `providerConfig`, but `cpcap` does not know its `spec.type`.",
    since: "0.1.0",
    origin: Input,
    severity: Note,
    verdict: Gap(UnknownExtension),
    check: CloudProfile(check),
    scope: Part,
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let item = view.item;
    let provider_type = view.written.provider_type;
    let config = Cursor::new(&item.document.tree, item.text, item.object.node)
        .field("spec")
        .field("providerConfig");
    if view.settings.provider_rules != ProviderRules::ByType
        || provider_type.is_empty()
        || !config.is_set()
        || provider::find(*provider_type).is_some()
    {
        return;
    }
    let names = || provider::ALL.iter().map(|provider| provider.name);
    let near = messages::unique_closest_match(*provider_type, names());
    let message = format!(
        "cpcap does not know type {}, so it did not check `providerConfig`",
        messages::quoted(*provider_type)
    );
    // The `apiVersion` identifies a known extension even if the type has a custom name.
    let version = *config.field("apiVersion").string();
    let group =
        |version: &str| version.split_once('/').map_or(version, |(group, _)| group).to_owned();
    let owner = provider::ALL.iter().find(|provider| group(provider.api_version) == group(version));
    let severity =
        if owner.is_some() || near.is_some() { Severity::Warning } else { Severity::Note };
    let message = match owner {
        Some(owner) => format!(
            "{message}. The `apiVersion` in `providerConfig` belongs to type {}",
            messages::quoted(owner.name)
        ),
        None => message,
    };
    let report = FindingBuilder::new(provider_type.span, "spec.type", message)
        .severity(severity)
        .value(*provider_type)
        .also(config.at(), "this section was not checked")
        .help(format!(
            "{}the known types are {}. If a known extension is registered under a custom type, \
             select its rules with `--provider-rules TYPE`",
            messages::did_you_mean(near),
            messages::quoted_list(names())
        ));
    let edit = near.and_then(|near| Some((near, replace_scalar(item.text, provider_type, near)?)));
    reporter.report(match edit {
        Some((near, edit)) => report.unsafe_fix(format!("write `{near}`"), vec![edit]),
        None => report,
    });
}
