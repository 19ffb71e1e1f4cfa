use std::collections::{HashMap, HashSet};

use cpcap_base::model::schema::extensions::local;
use cpcap_base::model::version::Version;
use cpcap_gardener::provider::config::{ImageReference, ProviderVersion};

use crate::rules::provider::{entry_path, named_capabilities};
use crate::rules::{FindingBuilder, ProviderConfigView, Reporter, messages};

rule! {
    name: "provider/misnamed-artifact",
    summary: "The name of a provider image contradicts its version or its flavor.",
    since: "0.1.0",
    origin: Design,
    severity: Warning,
    verdict: Mistake(WrongImage),
    check: Provided(check),
}

const SEPARATORS: [char; 3] = ['.', '-', '_'];

/// Two or three numbers in a name, such as `1877-8-0`.
#[derive(Clone, Copy)]
struct NamedVersion<'t> {
    /// The text before the numbers.
    prefix: &'t str,
    major: u64,
    minor: u64,
    patch: Option<u64>,
}

fn check(view: &ProviderConfigView<'_>, reporter: &mut Reporter<'_>) {
    // Gardener's local setup offers one image under several versions, to test updates.
    if view.provided.provider.name == local::NAME {
        return;
    }
    named_capabilities::report_contradictions(view, reporter);
    named_capabilities::report_omissions(view, reporter);
    let mut suspects = Vec::new();
    for (position, image, entry) in view.entries() {
        for (reference, version) in list_names(entry) {
            let mut named = list_named_versions(*reference.value, version).peekable();
            if named.peek().is_some() && !named.any(|named| named.agrees_with(version)) {
                suspects.push((position, *image.name, entry, reference, version));
            }
        }
    }
    if suspects.is_empty() {
        return;
    }
    // The merged entries include those of a parent.
    let mut patterns = HashMap::new();
    let mut correct = HashSet::new();
    for (_, image, entry) in view.artifacts.config.entries() {
        for (reference, version) in list_names(entry) {
            let named = list_named_versions(*reference.value, version);
            for named in named.filter(|named| named.agrees_with(version)) {
                let pattern = (*image.name, named.prefix, named.patch.is_some());
                patterns.entry(pattern).or_insert(reference.value.span);
                correct.insert(*reference.value);
            }
        }
    }
    let pinned_fields = view.provided.provider.fields.of_one_architecture;
    for (position, image, entry, reference, version) in suspects {
        let name = reference.value;
        // `provider/shared-artifact` reports an exact copy.
        if pinned_fields.contains(&reference.field) && correct.contains(*name) {
            continue;
        }
        let Some((named, neighbor)) = list_named_versions(*name, version).find_map(|named| {
            let neighbor = patterns.get(&(image, named.prefix, named.patch.is_some()))?;
            Some((named, *neighbor))
        }) else {
            continue;
        };
        let patch = named.patch.map(|patch| format!(".{patch}"));
        let message = format!(
            "provider image {} is named after version `{}.{}{}`, so new nodes of {} probably boot \
             the wrong operating system version",
            messages::quoted(*name),
            named.major,
            named.minor,
            patch.unwrap_or_default(),
            messages::quoted(&messages::image_version(image, *entry.version))
        );
        reporter.report(
            FindingBuilder::new(name.span, entry_path(position), message)
                .summary(messages::describe_doubtful_image(
                    *name,
                    "its name has a different version",
                ))
                .value(*name)
                .also(neighbor, "this name states the version of its entry")
                .help("use the image built for this version"),
        );
    }
}

/// The references that can be names, each with the entry's version. Regional ones are opaque IDs.
fn list_names<'v, 't>(
    entry: &'v ProviderVersion<'t>,
) -> impl Iterator<Item = (&'v ImageReference<'t>, Version<'t>)> {
    entry
        .global_references()
        .filter_map(|reference| Some((reference, Version::parse(*entry.version)?)))
}

/// Finds everything in `name` that looks like a version. `expected` is the version of its entry.
fn list_named_versions<'t>(
    name: &'t str,
    expected: Version<'_>,
) -> impl Iterator<Item = NamedVersion<'t>> + use<'t> {
    let bytes = name.as_bytes();
    let expected_patch = expected.patch;
    let starts = (0..bytes.len()).filter(move |&index| {
        bytes[index].is_ascii_digit()
            && bytes[..index]
                .last()
                .is_none_or(|byte| *byte == b'v' || !byte.is_ascii_alphanumeric())
    });
    starts.filter_map(move |index| {
        let (prefix, rest) = name.split_at(index);
        let (major, rest) = split_number(rest)?;
        let separator = rest.chars().next().filter(|character| SEPARATORS.contains(character))?;
        let (minor, rest) = split_number(rest.strip_prefix(separator)?)?;
        // A long number is a date or a commit hash, unless the version has one like it.
        let is_patch = |number: &u64| {
            *number < 1000 || number.checked_ilog10() == expected_patch.checked_ilog10()
        };
        let third = rest.strip_prefix(separator).and_then(split_number);
        Some(NamedVersion {
            prefix,
            major,
            minor,
            patch: third.map(|(number, _)| number).filter(is_patch),
        })
    })
}

/// Splits off the first word, if it is a number.
fn split_number(text: &str) -> Option<(u64, &str)> {
    let length = text.bytes().take_while(u8::is_ascii_alphanumeric).count();
    let (word, rest) = text.split_at(length);
    Some((word.parse().ok()?, rest))
}

impl NamedVersion<'_> {
    fn agrees_with(self, version: Version<'_>) -> bool {
        (self.major, self.minor) == (version.major, version.minor)
            && self.patch.is_none_or(|patch| patch == version.patch)
    }
}
