use cpcap_base::yaml::template;
use cpcap_gardener::shoot::unknown_extensions::{UnknownExtension, find_unknown_extensions};

use crate::rules::{FindingBuilder, Reporter, ShootView, messages};

rule! {
    name: "shoot/unchecked-extension",
    summary: "A Shoot configures an extension that cpcap does not know, so the configuration is not checked.",
    since: "0.1.0",
    origin: Input,
    severity: Note,
    verdict: Gap(UnknownExtension),
    check: Shoot(check),
}

fn check(view: &ShootView<'_>, reporter: &mut Reporter<'_>) {
    let written_type = *view.written.provider.provider_type;
    let Some(provider_name) = view.settings.provider_rules.of(written_type) else {
        return;
    };
    let spec = view.item.cursor().field("spec");
    for extension in find_unknown_extensions(spec, Some(provider_name)) {
        report_unchecked(extension, reporter);
    }
}

fn report_unchecked(extension: UnknownExtension<'_>, reporter: &mut Reporter<'_>) {
    let UnknownExtension { section, path, configs, .. } = extension;
    let name = section.field("type").string();
    let Some((_, config)) = configs.first() else {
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
