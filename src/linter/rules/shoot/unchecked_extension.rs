use crate::base::model::cursor::Cursor;
use crate::base::model::path::FieldPath;
use crate::base::yaml::template;
use crate::gardener::shoot::validation::Extension;
use crate::linter::rules::{FindingBuilder, Reporter, ShootView, messages};

rule! {
    name: "shoot/unchecked-extension",
    summary: "A Shoot configures an extension that cpcap does not know, so the configuration is not checked.",
    since: "0.1.0",
    origin: Input,
    severity: Note,
    check: Shoot(check),
}

fn check(view: &ShootView<'_>, reporter: &mut Reporter<'_>) {
    let written_type = *view.written.provider.provider_type;
    let Some(provider_name) = view.settings.provider_rules.of(written_type) else {
        return;
    };
    let spec = view.item.cursor().field("spec");
    if Extension::find_provider(provider_name).is_none() {
        let provider = spec.field("provider");
        let pools = provider.field("workers").list(|pool| pool.field("providerConfig"));
        let sections =
            ["infrastructureConfig", "controlPlaneConfig"].map(|name| provider.field(name));
        let configs = sections.into_iter().chain(pools.value);
        report_unchecked(provider, "spec.provider".into(), configs, reporter);
    }
    let networking = spec.field("networking");
    if Extension::find_network(*networking.field("type").string()).is_none() {
        let config = networking.field("providerConfig");
        report_unchecked(networking, "spec.networking".into(), [config], reporter);
    }
    let extensions = spec.field("extensions").list(|extension| extension);
    for (index, extension) in extensions.iter().enumerate() {
        if Extension::find_addon(*extension.field("type").string()).is_some() {
            continue;
        }
        let path = FieldPath::from("spec.extensions").index(index);
        report_unchecked(*extension, path, [extension.field("providerConfig")], reporter);
    }
}

/// Reports the `type` of a section if any of its configurations is set.
fn report_unchecked<'a>(
    section: Cursor<'a>,
    path: FieldPath,
    configs: impl IntoIterator<Item = Cursor<'a>>,
    reporter: &mut Reporter<'_>,
) {
    let name = section.field("type").string();
    let Some(config) = configs.into_iter().find(|config| config.is_set()) else {
        return;
    };
    if name.is_empty() || template(*name).is_some() {
        return;
    }
    let message = format!(
        "cpcap has no Shoot rules for the extension {}, so it did not check its configuration",
        messages::quoted(*name)
    );
    let report = FindingBuilder::new(name.span, path.field("type"), message)
        .value(*name)
        .also(config.at(), "not checked")
        .help("`kubectl apply --dry-run=server` runs the extension's webhook, if it has one");
    reporter.report(report);
}
