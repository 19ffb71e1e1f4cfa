//! STACKIT's extension that restricts access to a Shoot's API server.

use super::{find_config, warn_about_reconciliation};
use crate::shoot::validation::context::ValidationContext;
use crate::shoot::validation::extensions::Extension;
use crate::shoot::validation::extensions::decoding::Reaction::{Accept, Deny};
use crate::shoot::validation::extensions::decoding::{ConfigDecoder, ConfigSection};
use crate::shoot::validation::field::ShootField;
use crate::shoot::validation::formats::CIDR;
use crate::shoot::validation::violation::Remedy;
use crate::shoot::validation::violation::ViolationKind::Unsupported;

const SECTION: ConfigSection = ConfigSection::Addon("ExtensionSpec");

pub(super) static EXTENSION: Extension = Extension {
    name: "acl",
    decoders: &[ConfigDecoder {
        unknown_field: Accept,
        is_plain_json: true,
        ..ConfigDecoder::strict(SECTION, Deny)
    }],
    validate,
    validates_workerless: true,
    ..Extension::DEFAULTS
};

fn validate(context: &ValidationContext<'_, '_>, extension: &'static Extension) -> bool {
    let config = find_config(&context.new, extension.name);
    let Some(config) = config.filter(|config| extension.decode(SECTION, *config)) else {
        return true;
    };
    let rule = get_ignoring_case(config, "rule");
    if !rule.is_set() {
        warn_about_reconciliation(context, || {
            rule.required("is required by the extension `acl`")
                .help("set `rule.action`, `rule.type` and `rule.cidrs`");
        });
        return false;
    }
    for check in [validate_action, validate_type, validate_cidrs] {
        context.collector.report_untyped(|| check(rule));
    }
    false
}

/// Of several spellings, the lowercase one is sent last and therefore wins.
fn get_ignoring_case<'a>(map: ShootField<'a>, name: &'static str) -> ShootField<'a> {
    map.entries()
        .filter(|(key, _)| key.eq_ignore_ascii_case(name))
        .max_by_key(|(key, _)| *key)
        .map_or_else(|| map.get(name), |(_, field)| field)
}

fn require_word(field: ShootField<'_>, supported: &[&'static str]) {
    let text = field.text();
    if !supported.iter().any(|word| word.eq_ignore_ascii_case(text)) {
        field.require_one_of(supported);
    }
}

fn validate_action(rule: ShootField<'_>) {
    let action = get_ignoring_case(rule, "action");
    require_word(action, &["ALLOW", "DENY"]);
    let text = action.text();
    if text != "ALLOW" && text.eq_ignore_ascii_case("ALLOW") {
        let predicate = format!(
            "is `{text}`, but the ranges that Gardener itself needs are added only for `ALLOW`; \
             from the next reconciliation, Gardener may be unable to reach the Shoot's API server"
        );
        action.warn(Unsupported, predicate).remedy(Some(Remedy::ReplaceValue("ALLOW")));
    }
}

fn validate_type(rule: ShootField<'_>) {
    require_word(get_ignoring_case(rule, "type"), &["remote_ip", "direct_remote_ip", "source_ip"]);
}

fn validate_cidrs(rule: ShootField<'_>) {
    let cidrs = get_ignoring_case(rule, "cidrs");
    if cidrs.is_empty() {
        cidrs.required("must list at least one CIDR");
    }
    for cidr in cidrs.items() {
        rule.collector.isolate(|| CIDR.check(cidr));
    }
}
