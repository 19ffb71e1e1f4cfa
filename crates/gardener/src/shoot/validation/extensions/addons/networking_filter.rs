//! The webhook of the egress filter.

use cpcap_base::finding::ErrorType::Invalid;

use super::find_config;
use crate::shoot::validation::context::ValidationContext;
use crate::shoot::validation::extensions::Extension;
use crate::shoot::validation::extensions::decoding::Reaction::{Accept, Deny};
use crate::shoot::validation::extensions::decoding::{ConfigDecoder, ConfigSection};
use crate::shoot::validation::field::ShootField;
use crate::shoot::validation::formats::{CIDR, DNS_LABEL, StringFormat};
use crate::shoot::validation::table::FieldRequirement::{Custom, EmptyOr, Format, NotEmpty, OneOf};
use crate::shoot::validation::table::{CheckRow, check_section, row};
use crate::shoot::validation::violation::ViolationKind::{Conflict, Disallowed, OutOfRange};

const SECTION: ConfigSection = ConfigSection::Addon("Configuration");
const MAX_STATIC_FILTERS: usize = 50_000;

pub(super) static EXTENSION: Extension = Extension {
    name: "shoot-networking-filter",
    api_version: "shoot-networking-filter.extensions.config.gardener.cloud/v1alpha1",
    decoders: &[ConfigDecoder::strict(SECTION, Deny).without_header(Accept)],
    validate,
    validates_disabling: true,
    ..Extension::DEFAULTS
};

const POOL_NAME: StringFormat = StringFormat(
    "the name of a worker pool (up to 15 lowercase letters, digits and inner hyphens)",
    |text| text.len() <= 15 && DNS_LABEL.accepts(text),
);

const CONFIGURATION: &[CheckRow] = &[
    row(&["healthCheckConfig"], Custom(forbid_operator_setting)),
    row(&["egressFilter"], Custom(|filter| check_section(filter, EGRESS_FILTER))),
    row(&["egressFilter"], Custom(validate_sources)),
];

const EGRESS_FILTER: &[CheckRow] = &[
    row(
        &["sleepDuration", "downloaderConfig", "ensureConnectivity"],
        Custom(forbid_operator_setting),
    ),
    row(
        &["filterListProviderType"],
        Custom(|provider| {
            if !provider.is_empty() {
                forbid_operator_setting(provider);
            }
        }),
    ),
    row(&["staticFilterList"], Custom(validate_list_length)),
    row(&["staticFilterList[].network"], Format(CIDR)).even_if_unset(),
    row(&["staticFilterList[].policy"], OneOf(&["ALLOW_ACCESS", "BLOCK_ACCESS"])).even_if_unset(),
    row(&["workers.names", "projectFilterListSource.name", "shootFilterListSource.name"], NotEmpty),
    row(&["workers.names[]"], Format(POOL_NAME)),
    row(
        &["projectFilterListSource.namespace", "shootFilterListSource.namespace"],
        EmptyOr(DNS_LABEL),
    ),
];

fn validate(context: &ValidationContext<'_, '_>, extension: &'static Extension) -> bool {
    let config = find_config(&context.new, extension.name);
    let Some(config) = config.filter(|config| extension.decode(SECTION, *config)) else {
        return true;
    };
    // The webhook wraps all problems in one error.
    context.collector.report_amended(
        || check_section(config, CONFIGURATION),
        |violation| {
            violation.error_type = Some(Invalid);
            violation.reported_path = config.path();
        },
    );
    false
}

fn forbid_operator_setting(field: ShootField<'_>) {
    field
        .invalid(Disallowed, "must not be set in a Shoot")
        .help("remove it; only the operator of the extension can set it")
        .removable();
}

fn validate_list_length(filters: ShootField<'_>) {
    if filters.items().len() > MAX_STATIC_FILTERS {
        let predicate = format!("must not have more than {MAX_STATIC_FILTERS} entries");
        filters.invalid(OutOfRange, predicate);
    }
}

fn validate_sources(filter: ShootField<'_>) {
    if let Some(project) = filter.find("projectFilterListSource")
        && let Some(shoot) = filter.find("shootFilterListSource")
    {
        shoot
            .invalid(Conflict, "cannot be combined with `projectFilterListSource`")
            .related(project, "the other source");
    }
}
