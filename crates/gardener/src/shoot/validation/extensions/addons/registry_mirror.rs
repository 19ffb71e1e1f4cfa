//! The webhook that checks mirrors of container registries.

use cpcap_base::finding::ErrorType::Required;
use percent_encoding::percent_decode_str;

use super::registry_cache::{self, UPSTREAM, index_by_upstream, parse_url_path};
use super::resources::ResourceIndex;
use super::{find_config, receives_request};
use crate::shoot::validation::context::ValidationContext;
use crate::shoot::validation::extensions::Extension;
use crate::shoot::validation::extensions::decoding::Reaction::{Deny, Fail};
use crate::shoot::validation::extensions::decoding::{ConfigDecoder, ConfigSection};
use crate::shoot::validation::field::{SeenValues, ShootField};
use crate::shoot::validation::formats::StringFormat;
use crate::shoot::validation::table::FieldRequirement::{Custom, Format, NotEmpty, OneOf, Unique};
use crate::shoot::validation::table::{CheckRow, check_rows, row};
use crate::shoot::validation::violation::ViolationKind::{Conflict, Duplicate, Missing};

const SECTION: ConfigSection = ConfigSection::Addon("MirrorConfig");

pub(super) static EXTENSION: Extension = Extension {
    name: "registry-mirror",
    api_version: "mirror.extensions.gardener.cloud/v1alpha1",
    decoders: &[ConfigDecoder::strict(SECTION, Deny).if_unset(Fail(Required)).inferring_kind()],
    validate,
    validates_workerless: true,
    validates_disabling: true,
    ..Extension::DEFAULTS
};

const MIRROR_URL: StringFormat = StringFormat(
    "an `http` or `https` URL with a lowercase host name, and without a user, query, fragment or \
     the path segments `.` and `..`",
    |text| {
        parse_url_path(text).is_some_and(|path| {
            let path = percent_decode_str(path).decode_utf8_lossy();
            !path.split('/').any(|segment| matches!(segment, "." | ".."))
        })
    },
);

const MIRROR_CONFIG: &[CheckRow] = &[
    row(&["mirrors", "mirrors[].hosts"], NotEmpty),
    row(&["mirrors[].upstream"], Format(UPSTREAM)).even_if_unset(),
    row(&["mirrors[].upstream"], Unique).even_if_unset(),
    row(&["mirrors[]"], Custom(|mirror| check_rows(mirror, MIRROR))),
];
const MIRROR: &[CheckRow] = &[
    row(&["hosts[].host"], Format(MIRROR_URL)).even_if_unset(),
    row(&["hosts[].host"], Unique).even_if_unset(),
    row(&["hosts[]"], Custom(|host| check_rows(host, HOST))),
];
const HOST: &[CheckRow] = &[
    row(&["capabilities[]"], OneOf(&["pull", "resolve"])).reported_as("capabilities"),
    row(&["capabilities[]"], Unique),
];

fn validate(context: &ValidationContext<'_, '_>, extension: &'static Extension) -> bool {
    let collector = context.collector;
    let config = find_config(&context.new, extension.name);
    let Some(config) = config.filter(|config| extension.decode(SECTION, *config)) else {
        return true;
    };
    let mirrors = config.get("mirrors");
    if let Some(cache_config) = find_config(&context.new, registry_cache::EXTENSION.name) {
        if collector.isolate(|| decode_cache_config(context, cache_config)) {
            collector.isolate(|| validate_against_caches(mirrors, cache_config.get("caches")));
        } else {
            collector.defer_remaining();
        }
    }
    check_rows(config, MIRROR_CONFIG);
    let resources = ResourceIndex::new(context);
    for host in mirrors.items().flat_map(|mirror| collector.isolate(|| mirror.get("hosts").items()))
    {
        resources.require_secret_if_set(host.get("caBundleSecretReferenceName"));
    }
    false
}

fn decode_cache_config(context: &ValidationContext<'_, '_>, config: ShootField<'_>) -> bool {
    let cache = &registry_cache::EXTENSION;
    // The cache's own webhook has reported the mistakes.
    if receives_request(context, cache) {
        return config.is_set() && cache.is_decodable(registry_cache::SECTION, config, true);
    }
    let count = context.collector.count();
    let decode = || {
        if config.is_set() {
            cache.decode(registry_cache::SECTION, config);
        } else {
            config.flag(Missing, "of `registry-cache` is required");
        }
    };
    context.collector.report_amended(decode, |violation| {
        violation.message += "; `registry-mirror` reads it although the entry is disabled";
        violation.help.get_or_insert_with(|| "remove the disabled entry".to_owned());
    });
    context.collector.count() == count
}

fn validate_against_caches<'a>(mirrors: ShootField<'a>, caches: ShootField<'a>) {
    let caches = index_by_upstream(caches);
    let mut seen = SeenValues::default();
    for upstream in mirrors.items().map(|mirror| mirror.get("upstream")) {
        mirrors.collector.isolate(|| {
            let name = upstream.text();
            if let Some(cache) = caches.get(name) {
                let predicate = format!("is `{name}`, which `registry-cache` also configures");
                upstream
                    .invalid(Conflict, predicate)
                    .related(cache.get("upstream"), "the cache")
                    .help("remove the mirror or the cache; disabling the cache is not enough");
            } else if let Some(first) = seen.insert(name, upstream) {
                upstream
                    .invalid(Duplicate, format!("duplicates {}", first.label()))
                    .related(first, "first defined here");
            }
        });
    }
}
