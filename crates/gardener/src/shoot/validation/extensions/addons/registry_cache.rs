//! The webhook of the pull-through cache for container images.

use std::collections::HashMap;

use cpcap_base::finding::ErrorType::{Required, TooLong};
use cpcap_base::model::duration::Duration;
use cpcap_base::model::quantity::Quantity;
use cpcap_base::model::url::GoUrl;
use sha2::{Digest, Sha256};

use super::resources::ResourceIndex;
use super::{find_config, find_old_entry, is_enabled};
use crate::shoot::validation::context::ValidationContext;
use crate::shoot::validation::extensions::Extension;
use crate::shoot::validation::extensions::decoding::Reaction::{Deny, Fail};
use crate::shoot::validation::extensions::decoding::{ConfigDecoder, ConfigSection};
use crate::shoot::validation::field::ShootField;
use crate::shoot::validation::formats::{DNS_LABEL, DNS_SUBDOMAIN, StringFormat};
use crate::shoot::validation::table::FieldRequirement::{
    Amount, Custom, Format, NotEmpty, Period, Unique,
};
use crate::shoot::validation::table::ValueBounds::{Above, AtLeast};
use crate::shoot::validation::table::{CheckRow, check_rows, row};
use crate::shoot::validation::violation::ViolationKind::{
    Conflict, Immutable, OutOfRange, UndecodableConfig,
};

pub(super) const SECTION: ConfigSection = ConfigSection::Addon("RegistryConfig");

pub(super) static EXTENSION: Extension = Extension {
    name: "registry-cache",
    api_version: "registry.extensions.gardener.cloud/v1alpha3",
    decoders: &[ConfigDecoder::strict(SECTION, Deny).if_unset(Fail(Required)).inferring_kind()],
    validate,
    validates_workerless: true,
    validates_disabling: true,
    ..Extension::DEFAULTS
};

const DEFAULT_SIZE: &str = "10Gi";
const DEFAULT_TTL_NANOSECONDS: i64 = 168 * 3600 * 1_000_000_000;
const MAX_SUFFIX_LENGTH: usize = 54;
const RECREATE: &str =
    "revert the change, or remove the cache in one change and add it again in the next";

pub(super) const UPSTREAM: StringFormat = StringFormat(
    "a lowercase host name with an optional port, such as `docker.io`, without a scheme or path",
    is_host,
);
const URL_WITHOUT_PATH: StringFormat = StringFormat(
    "an `http` or `https` URL with only a lowercase host name and an optional port",
    |text| matches!(parse_url_path(text), Some("" | "/")),
);

const REGISTRY_CONFIG: &[CheckRow] = &[
    row(&["caches"], NotEmpty),
    row(&["caches[].upstream"], Format(UPSTREAM)).even_if_unset(),
    row(&["caches[].upstream"], Unique).even_if_unset(),
    row(
        &["caches[].remoteURL", "caches[].proxy.httpProxy", "caches[].proxy.httpsProxy"],
        Format(URL_WITHOUT_PATH),
    ),
    row(&["caches[].volume.size"], Amount(Above("0"))),
    row(&["caches[].volume.storageClassName"], Format(DNS_SUBDOMAIN)),
    row(&["caches[].garbageCollection.ttl"], Period(AtLeast("0s"))),
    row(&["caches[].serviceNameSuffix"], Format(DNS_LABEL)),
    row(&["caches[].serviceNameSuffix"], Custom(validate_suffix_length)),
    row(&["caches[].serviceNameSuffix"], Unique),
    row(&["caches"], Custom(validate_derived_names)),
];

fn validate(context: &ValidationContext<'_, '_>, extension: &'static Extension) -> bool {
    let collector = context.collector;
    let config = find_config(&context.new, extension.name);
    let Some(config) = config.filter(|config| extension.decode(SECTION, *config)) else {
        return true;
    };
    let caches = config.get("caches");
    let old_entry = find_old_entry(context, extension.name);
    if let Some(old_entry) = old_entry.filter(|entry| may_be_stored(context, *entry)) {
        let old_caches = old_entry.get("providerConfig.caches");
        if collector
            .isolate(|| rejects_old_entry(config, old_entry) || is_unchanged(caches, old_caches))
        {
            return true;
        }
        collector.isolate(|| validate_update(caches, old_caches));
    } else if context.request.is_stored {
        return true;
    }
    check_rows(config, REGISTRY_CONFIG);
    let resources = ResourceIndex::new(context);
    for cache in caches.items() {
        resources.require_secret_if_set(cache.get("secretReferenceName"));
    }
    false
}

/// An earlier manifest that this webhook cannot decode was never stored, so it may be corrected.
fn may_be_stored(context: &ValidationContext<'_, '_>, entry: ShootField<'_>) -> bool {
    let config = entry.get("providerConfig");
    context.collector.isolate(|| {
        context.status.is_some()
            || !is_enabled(entry)
            || config.is_set() && EXTENSION.is_decodable(SECTION, config, true)
    })
}

/// The webhook decodes the old configuration too, even that of a disabled entry.
fn rejects_old_entry(config: ShootField<'_>, old_entry: ShootField<'_>) -> bool {
    let collector = config.collector;
    let old = old_entry.get("providerConfig");
    // The extension has accepted the fields of an enabled entry, and may know those that remain.
    let allows_unknown_fields = is_enabled(old_entry)
        || collector.release().is_newer_than_snapshots()
        || !collector.unchecked.borrow().is_empty();
    let problem = if !old.is_set() {
        "is missing"
    } else if !EXTENSION.is_decodable(SECTION, old, allows_unknown_fields) {
        "cannot be decoded"
    } else {
        return false;
    };
    let predicate =
        format!("of `registry-cache` cannot be updated, because the previous one {problem}");
    config
        .flag(UndecodableConfig, predicate)
        .related(old_entry, "previous entry")
        .help("remove the entry in one change, and add it again in the next")
        .is_reported()
}

/// A cache after defaulting.
#[derive(PartialEq)]
struct DefaultedCache<'a> {
    upstream: &'a str,
    size: Option<Quantity>,
    ttl_nanoseconds: i64,
    uses_tls: bool,
    has_proxy: bool,
    is_highly_available: Option<bool>,
    optional_texts: [Option<&'a str>; 6],
}

impl<'a> DefaultedCache<'a> {
    fn read(cache: ShootField<'a>) -> Self {
        Self {
            upstream: cache.get("upstream").text(),
            size: read_size(cache),
            ttl_nanoseconds: read_ttl_nanoseconds(cache),
            uses_tls: cache.find("http").is_none_or(|http| http.get("tls").is_true()),
            has_proxy: cache.has("proxy"),
            is_highly_available: cache
                .find("highAvailability")
                .map(|availability| availability.get("enabled").is_true()),
            optional_texts: [
                "remoteURL",
                "volume.storageClassName",
                "secretReferenceName",
                "proxy.httpProxy",
                "proxy.httpsProxy",
                "serviceNameSuffix",
            ]
            .map(|path| cache.get(path).optional_text()),
        }
    }
}

fn read_size(cache: ShootField<'_>) -> Option<Quantity> {
    match cache.find("volume.size") {
        Some(size) => size.read().quantity().value,
        None => Quantity::parse(DEFAULT_SIZE).ok(),
    }
}

fn read_ttl_nanoseconds(cache: ShootField<'_>) -> i64 {
    cache.find("garbageCollection").map_or(DEFAULT_TTL_NANOSECONDS, |collection| {
        let ttl = collection.get("ttl").read().duration();
        ttl.value.map_or(0, Duration::nanoseconds)
    })
}

fn is_unchanged<'a>(caches: ShootField<'a>, old_caches: ShootField<'a>) -> bool {
    let read = |caches: ShootField<'a>| caches.items().map(DefaultedCache::read);
    read(caches).eq(read(old_caches))
}

/// Indexes caches by their `upstream`, unless it is a placeholder. The first of equal ones wins.
pub(super) fn index_by_upstream(caches: ShootField<'_>) -> HashMap<&str, ShootField<'_>> {
    let mut index = HashMap::new();
    for cache in caches.collector.isolate(|| caches.items()) {
        let upstream = cache.get("upstream");
        if !upstream.is_unknown() {
            index.entry(upstream.text()).or_insert(cache);
        }
    }
    index
}

fn validate_update(caches: ShootField<'_>, old_caches: ShootField<'_>) {
    let collector = caches.collector;
    let old_caches = index_by_upstream(old_caches);
    for cache in caches.items() {
        let Some(old) = collector.isolate(|| old_caches.get(cache.get("upstream").text())) else {
            continue;
        };
        for check in [require_same_size, require_same_class, require_no_new_collection] {
            collector.isolate(|| check(cache, *old));
        }
    }
}

fn require_same_size(cache: ShootField<'_>, old: ShootField<'_>) {
    if read_size(cache) != read_size(old) {
        let old_size = old.get("volume.size");
        let predicate = match old_size.optional_text() {
            Some(size) => format!("is immutable (was `{size}`)"),
            None => format!("is immutable (was `{DEFAULT_SIZE}` by default)"),
        };
        cache
            .get("volume.size")
            .invalid(Immutable, predicate)
            .related(old_size, "previous value")
            .help(RECREATE);
    }
}

fn require_same_class(cache: ShootField<'_>, old: ShootField<'_>) {
    const CLASS: &str = "volume.storageClassName";
    let class = cache.get(CLASS);
    let old_class = old.get(CLASS);
    if class.optional_text() != old_class.optional_text() {
        class.immutable(old_class).help(RECREATE);
    }
}

fn require_no_new_collection(cache: ShootField<'_>, old: ShootField<'_>) {
    if read_ttl_nanoseconds(cache) > 0 && read_ttl_nanoseconds(old) <= 0 {
        cache
            .get("garbageCollection.ttl")
            .invalid(
                Immutable,
                "must stay `0s`, because garbage collection cannot be enabled again",
            )
            .related(old.get("garbageCollection"), "previous value")
            .help(RECREATE);
    }
}

fn validate_suffix_length(suffix: ShootField<'_>) {
    if suffix.text().len() > MAX_SUFFIX_LENGTH {
        let predicate = format!("must not be longer than {MAX_SUFFIX_LENGTH} characters");
        suffix.invalid(OutOfRange, predicate).error_type(TooLong);
    }
}

/// A cache without a suffix names its Service after its upstream.
fn validate_derived_names(caches: ShootField<'_>) {
    let collector = caches.collector;
    let upstreams: HashMap<_, _> = collector.isolate(|| {
        let without_suffix = caches.items().filter(|cache| !cache.has("serviceNameSuffix"));
        without_suffix
            .map(|cache| cache.get("upstream"))
            .map(|upstream| (derive_name(upstream.text()), upstream))
            .collect()
    });
    for cache in caches.items() {
        collector.isolate(|| {
            if let Some(suffix) = cache.find("serviceNameSuffix")
                && let Some(upstream) = upstreams.get(suffix.text())
            {
                let predicate = format!("is already used by the cache for `{}`", upstream.text());
                suffix
                    .invalid(Conflict, predicate)
                    .related(*upstream, "its suffix is derived from this");
            }
        });
    }
}

fn derive_name(upstream: &str) -> String {
    let name = upstream.replace(['.', ':'], "-");
    match name.get(..37) {
        Some(start) if name.len() > 43 => {
            let hash = Sha256::digest(upstream);
            format!("{start}-{:02x}{:02x}{:x}", hash[0], hash[1], hash[2] >> 4)
        }
        _ => name,
    }
}

fn is_host(text: &str) -> bool {
    let (name, port) = text.split_once(':').unwrap_or((text, "1"));
    DNS_SUBDOMAIN.accepts(name) && !port.starts_with(['0', '+']) && port.parse::<u16>().is_ok()
}

/// Returns the path of an `http` or `https` URL that has no user, query or fragment.
pub(super) fn parse_url_path(text: &str) -> Option<&str> {
    let url = GoUrl::parse(text)?;
    (url.is_http_or_https() && !url.has_user_query_or_fragment() && is_host(url.host))
        .then_some(url.path)
}
