use cpcap_base::finding::Edit;
use cpcap_base::message::Message;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::source::Span;
use cpcap_edit::{prepend_entries, replace_scalar};
use cpcap_gardener::provider::checks::ValidatingComponent;
use cpcap_gardener::provider::part::{CONFIG_KIND, ProviderConfigSection, Undecodable};
use cpcap_gardener::provider::{self, Provider};

use crate::rules::{FindingBuilder, ProviderConfigView, Reporter, messages};

use super::names;

rule! {
    name: "provider/wrong-kind",
    summary: "`providerConfig` has a missing or wrong `apiVersion` or `kind`.",
    since: "0.1.0",
    origin: Provider,
    severity: Error,
    check: Provided(check),
}

fn check(view: &ProviderConfigView<'_>, reporter: &mut Reporter<'_>) {
    let Some(section) = &view.provided.part else {
        return;
    };
    if view.undecodable != Some(Undecodable::Kind) && !section.is_foreign() {
        return;
    }
    let provider = view.provided.provider;
    let header = section.header;
    let report = match (non_empty(header.api_version), non_empty(header.kind)) {
        (Some(version), _) if version != provider.api_version => {
            report_api_version(view, provider, version, header.api_version.span)
        }
        (_, Some(kind)) if kind != CONFIG_KIND => {
            report_kind(view, provider, kind, header.kind.span)
        }
        (version, kind) => report_missing_header(view, section, version.is_none(), kind.is_none()),
    };
    reporter.report(report.help(format!(
        "`providerConfig` needs `apiVersion: {}` and `kind: {CONFIG_KIND}`",
        provider.api_version
    )));
}

fn non_empty(text: Spanned<Option<&str>>) -> Option<&str> {
    text.value.filter(|text| !text.is_empty())
}

/// An `apiVersion` that the extension does not know.
fn report_api_version(
    view: &ProviderConfigView<'_>,
    provider: &Provider,
    version: &str,
    span: Span,
) -> FindingBuilder {
    let owner = provider::ALL.iter().find(|other| other.api_version == version);
    let problem = match owner {
        Some(owner) => format!("this `providerConfig` is for {}", owner.title),
        None if version.ends_with("/__internal") => {
            format!("apiVersion {} is internal to the API server", messages::quoted(version))
        }
        None => format!("apiVersion {} is unknown", messages::quoted(version)),
    };
    let message =
        Message::new(format!("{problem}, so {} cannot decode it", names::describe_extension(view)))
            .explain("cpcap did not check the rest of `providerConfig`");
    let type_span = view
        .parent
        .map_or(view.core.provider_type.span, |parent| parent.profile.provider_type.span);
    let report =
        FindingBuilder::new(span, "spec.providerConfig.apiVersion", message).value(version);
    let type_span = Some(type_span).filter(|span| !span.is_empty());
    let report = report.maybe_also(type_span, "the type selects the extension");
    attach_replacement(report, view, span, version, provider.api_version)
}

/// Reports a `kind` that is not valid in a profile.
fn report_kind(
    view: &ProviderConfigView<'_>,
    provider: &Provider,
    kind: &str,
    span: Span,
) -> FindingBuilder {
    let known = provider.others.iter().any(|(other, _)| *other == kind);
    let problem = match known {
        true if kind.ends_with("Status") => {
            "is state that the extension keeps for Shoots, and does not belong in a profile"
        }
        true => "belongs in Shoots, not in profiles",
        false => "is unknown",
    };
    let message = format!(
        "kind {} {problem}: {} cannot decode `providerConfig`, so cpcap skipped its content",
        messages::quoted(kind),
        names::describe_extension(view)
    );
    let report = FindingBuilder::new(span, "spec.providerConfig.kind", message).value(kind);
    attach_replacement(report, view, span, kind, CONFIG_KIND)
}

/// Attaches a fix that replaces the value, which may contain slashes.
fn attach_replacement(
    report: FindingBuilder,
    view: &ProviderConfigView<'_>,
    span: Span,
    old: &str,
    new: &str,
) -> FindingBuilder {
    let edit = replace_scalar(view.item.text, Spanned::new(old, span), new);
    report.maybe_unsafe_fix(format!("write `{new}`"), edit)
}

fn report_missing_header(
    view: &ProviderConfigView<'_>,
    section: &ProviderConfigSection<'_>,
    lacks_version: bool,
    lacks_kind: bool,
) -> FindingBuilder {
    let fields = match (lacks_version, lacks_kind) {
        (true, true) => "`apiVersion` and `kind`",
        (true, false) => "`apiVersion`",
        (false, _) => "`kind`",
    };
    let message = format!(
        "`providerConfig` has no {fields}: {} cannot read it{}",
        names::describe_extension(view),
        match view.provided.provider.checks.judge {
            ValidatingComponent::Webhook | ValidatingComponent::WebhookInWords =>
                format!(", and rejects the {}", names::object_kind(view)),
            ValidatingComponent::Controller | ValidatingComponent::Nobody =>
                format!("; the API server still admits the {}", names::object_kind(view)),
        }
    );
    let report = FindingBuilder::new(section.span(), "spec.providerConfig", message);
    let lines = [
        lacks_version.then_some(("apiVersion", view.provided.provider.api_version)),
        lacks_kind.then_some(("kind", CONFIG_KIND)),
    ];
    let lines: Vec<_> = lines.into_iter().flatten().collect();
    report.maybe_safe_fix(format!("add {fields}"), insert_header(view, section, &lines))
}

/// Builds the edit that adds absent fields. Fields that are present but empty get no fix.
fn insert_header(
    view: &ProviderConfigView<'_>,
    section: &ProviderConfigSection<'_>,
    lines: &[(&str, &str)],
) -> Option<Edit> {
    let tree = &view.item.document.tree;
    let node = section.cursor.node()?;
    let absent = lines.iter().all(|(name, _)| tree.get(node, name).is_none());
    absent.then(|| prepend_entries(tree, view.item.text, node, lines)).flatten()
}
