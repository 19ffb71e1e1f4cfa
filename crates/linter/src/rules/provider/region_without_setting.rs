use std::collections::HashSet;

use cpcap_base::message::Message;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::schema::extensions::openstack;

use crate::rules::provider::{region_setting, unknown_region};
use crate::rules::{FindingBuilder, ProviderConfigView, Reporter, messages};

use super::names;

rule! {
    name: "provider/region-without-setting",
    summary: "A region is missing from a per-region `providerConfig` setting.",
    since: "0.1.0",
    origin: Design,
    severity: Warning,
    verdict: Mistake(Unusable),
    check: Provided(check),
}

/// Maximum number of regions listed.
const NAMED: usize = 5;

fn check(view: &ProviderConfigView<'_>, reporter: &mut Reporter<'_>) {
    let Some(config) = view.cloud_profile_config() else {
        return;
    };
    if view.provided.provider.name == openstack::NAME {
        check_floating_pools(view, config, reporter);
    }
    for list in view.provided.provider.settings.of_regions {
        let has_fallback =
            list.otherwise.is_some_and(|field| !config.field(field).string().is_empty());
        let entries = config.field(list.name).list(|entry| entry.field("region").string());
        // The webhook rejects an empty list, and an entry without a region may apply to any.
        if has_fallback || entries.is_empty() || entries.iter().any(|region| region.is_empty()) {
            continue;
        }
        let mut listed: HashSet<&str> = entries.iter().map(|region| region.value).collect();
        // Another rule reports a region whose name is misspelled.
        for settings in
            region_setting::find_lists(view).iter().filter(|settings| settings.name == list.name)
        {
            listed.extend(unknown_region::find_typos(view, settings).into_values());
        }
        let lacking: Vec<_> = view
            .whole
            .regions
            .iter()
            .filter(|region| !region.name.is_empty() && !listed.contains(*region.name))
            .collect();
        let Some(first) = lacking.first() else {
            continue;
        };
        let regions = lacking.iter().map(|region| *region.name);
        let message = Message::new(format!(
            "{} {} not in `{}`",
            names::describe_names("region", regions, NAMED),
            names::is_or_are(lacking.len()),
            list.name
        ))
        .append(format!(": {}", list.lack));
        let help = match list.otherwise {
            Some(field) => format!(
                "add an entry for each region, or set `{field}` as the default for unlisted regions"
            ),
            None => "add an entry for each region".to_owned(),
        };
        let report = FindingBuilder::new(
            config.field(list.name).at(),
            FieldPath::from("spec.providerConfig").field(list.name),
            message,
        );
        reporter.report(
            report
                .value(*first.name)
                .severity(list.severity)
                .help(help)
                .also(first.name.span, "this region has no entry"),
        );
    }
}

fn check_floating_pools(
    view: &ProviderConfigView<'_>,
    config: Cursor<'_>,
    reporter: &mut Reporter<'_>,
) {
    let pools = config.field("constraints").field("floatingPools");
    let regions = pools.list(|pool| *pool.field("region").string());
    let served: HashSet<&str> = regions.iter().copied().collect();
    // The webhook rejects an empty list, and a pool without a region serves all regions.
    if served.is_empty() || served.contains("") {
        return;
    }
    for region in view.whole.regions.iter().map(|region| region.name) {
        if !region.is_empty() && !served.contains(*region) {
            let message = format!(
                "no floating pool serves region {}, so Shoots with workers cannot be created there",
                messages::quoted(*region)
            );
            reporter.report(
                FindingBuilder::new(
                    pools.at(),
                    "spec.providerConfig.constraints.floatingPools",
                    message,
                )
                .value(*region)
                .also(region.span, "this region has no floating pool")
                .help("add a floating pool for the region, or one without `region`"),
            );
        }
    }
}
