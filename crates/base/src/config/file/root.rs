//! The top-level settings, and those of an override.

use std::collections::BTreeMap;

use crate::config::file::read::{ConfigParser, ValueParsers};
use crate::config::file::schema::{
    ApplyModeSchema, ExtraFieldsSchema, Level, Rules, Selectors, Texts, Version,
};
use crate::config::file::section::{Section, SectionSchema, Setting};
use crate::config::file::{
    CheckPolicy, ConfigProblem, Configuration, LandscapeConfig, PathOverride,
};
use crate::model::cursor::Spanned;
use crate::source::Span;
use crate::yaml::YamlDocument;

pub const APPLY_MODE: Setting<Configuration> = Setting::optional::<ApplyModeSchema>(
    "apply-mode",
    "How manifests are sent to the API server. Default: `client`.",
    |parser, node, field, file| file.apply_mode = parser.apply_mode(node, field),
);
pub const EXTRA_FIELDS: Setting<Configuration> = Setting::optional::<ExtraFieldsSchema>(
    "extra-fields",
    "Fields that your Gardener or its extensions have, but cpcap does not know.",
    |parser, node, field, file| file.extra_fields = parser.extra_fields(node, field),
);
pub const FEATURE_GATES: Setting<Configuration> = Setting::optional::<BTreeMap<String, bool>>(
    "feature-gates",
    "Feature gates of the API server that differ from the defaults of that version.",
    |parser, node, field, file| file.feature_gates = parser.gates(node, field),
);

impl Section for Configuration {
    const NAME: &str = "Schema";
    const DESCRIPTION: &str =
        "The cpcap configuration file, `.cpcap.yaml`. Flags take precedence over it.";
    const PREFIX: &str = "";
    const SETTINGS: &[Setting<Self>] = &[
        Setting::optional::<Selectors>(
            "select",
            "Rules or groups to enable, or `all`.",
            |parser, node, field, file| file.rules.select = parser.selectors(node, field),
        ),
        Setting::optional::<Selectors>(
            "ignore",
            "Rules or groups to disable. If a rule is also selected, the more specific selector \
             wins.",
            |parser, node, field, file| file.rules.ignore = parser.selectors(node, field),
        ),
        Setting::optional::<BTreeMap<String, Level>>(
            "severity",
            "Severity overrides for rules or groups.",
            |parser, node, field, file| file.rules.severity = parser.severities(node, field),
        ),
        Setting::optional::<Level>(
            "deny",
            "Minimum severity that fails the run.",
            |parser, node, field, file| file.deny = parser.level(node, field),
        ),
        Setting::optional::<Level>(
            "level",
            "Minimum severity to show. Failing findings and explicitly selected rules are \
             always shown.",
            |parser, node, field, file| file.level = parser.level(node, field),
        ),
        Setting::optional::<Version>(
            "gardener-version",
            "The Gardener release to validate against, such as \"1.145\".",
            |parser, node, field, file| file.gardener_release = parser.version(node, field),
        ),
        FEATURE_GATES,
        Setting::optional::<Rules>(
            "provider-rules",
            "Provider validation for `providerConfig`: `own` (the profile's type), `off`, or a \
             provider type.",
            |parser, node, field, file| file.provider_rules = parser.provider(node, field),
        ),
        Setting::optional::<Texts>(
            "with",
            "Manifests that are only used to resolve references. Paths are relative to this \
             file.",
            |parser, node, field, file| file.with = parser.strings(node, field, "paths"),
        ),
        Setting::optional::<Texts>(
            "exclude",
            "Paths to skip when searching directories, in `.gitignore` syntax, relative to this \
             file.",
            |parser, node, field, file| file.exclude = parser.patterns(node, field),
        ),
        Setting::optional::<String>(
            "baseline",
            "A file of accepted findings, relative to this file; written by `cpcap lint \
             --write-baseline`.",
            |parser, node, field, file| {
                let path = parser.scalar(node, field, "a path");
                file.baseline = path.map(|path| Spanned::new(path.value.to_owned(), path.span));
            },
        ),
        Setting::optional::<Vec<SectionSchema<PathOverride>>>(
            "overrides",
            "Rule settings for specific paths. Later entries take precedence.",
            |parser, node, field, file| file.overrides = parser.overrides(node, field),
        ),
        APPLY_MODE,
        EXTRA_FIELDS,
        Setting::optional::<Vec<SectionSchema<LandscapeConfig>>>(
            "landscapes",
            "The Gardener installations in this repository. References resolve within one \
             landscape.",
            |parser, node, field, file| file.landscapes = parser.landscapes(node, field),
        ),
        Setting::optional::<SectionSchema<CheckPolicy>>(
            "check",
            "The policy of `cpcap check`.",
            |parser, node, field, file| file.policy = parser.section(node, field),
        ),
        Setting::optional::<Texts>(
            "stored",
            "Exports of the garden cluster (`kubectl get -o yaml`), relative to this file. They \
             may be git-ignored.",
            |parser, node, field, file| file.stored = parser.strings(node, field, "paths"),
        ),
        Setting::optional::<Texts>(
            "machine-catalog",
            "Lists of machine types from the cloud, against which profiles are verified.",
            |parser, node, field, file| {
                file.machine_catalogs = parser.strings(node, field, "paths");
            },
        ),
        Setting::optional::<BTreeMap<String, BTreeMap<String, String>>>(
            "catalog-capabilities",
            "For capabilities that cpcap does not recognize, what each value is called in those \
             lists.",
            |parser, node, field, file| {
                file.catalog_capabilities = parser.catalog_capabilities(node, field);
            },
        ),
    ];
}

impl Section for PathOverride {
    const NAME: &str = "Override";
    const DESCRIPTION: &str = "Rule settings for specific paths.";
    const PREFIX: &str = "overrides[].";
    const SETTINGS: &[Setting<Self>] = &[
        Setting::required::<Texts>(
            "paths",
            "The files: patterns as in `.gitignore`, relative to this file.",
            |parser, node, field, entry| entry.paths = parser.patterns(node, field),
        ),
        Setting::optional::<Selectors>(
            "select",
            "Rules or groups to enable, or `all`.",
            |parser, node, field, entry| entry.rules.select = parser.selectors(node, field),
        ),
        Setting::optional::<Selectors>(
            "ignore",
            "Rules or groups to disable.",
            |parser, node, field, entry| entry.rules.ignore = parser.selectors(node, field),
        ),
        Setting::optional::<BTreeMap<String, Level>>(
            "severity",
            "Severity overrides for rules or groups.",
            |parser, node, field, entry| entry.rules.severity = parser.severities(node, field),
        ),
    ];
}

/// Parses a configuration file and collects its problems. An empty file sets nothing.
#[must_use]
pub fn read_configuration(
    documents: &[YamlDocument<'_>],
    text: &str,
    parsers: ValueParsers,
) -> (Configuration, Vec<ConfigProblem>) {
    let Some((document, root)) =
        documents.first().and_then(|document| Some((document, document.tree.root()?)))
    else {
        return (Configuration::default(), Vec::new());
    };
    let mut parser = ConfigParser {
        tree: &document.tree,
        text,
        parsers,
        problems: Vec::new(),
        warnings: Vec::new(),
        landscape_references: Vec::new(),
    };
    if let Some(second) = documents.get(1) {
        let start = second.tree.root().map_or(second.span, |root| second.tree.span(root));
        parser.problem(
            Span::at(start.start as usize),
            "",
            "a configuration file must contain a single YAML document",
        );
    }
    let mut file: Configuration = parser.section(root, "");
    // Gates are checked last, because the version may follow them in the file.
    let minor = file.gardener_release.map(|release| release.minor());
    parser.validate_gates(&file.feature_gates, FEATURE_GATES.key(), minor);
    parser.validate_promotion_order(&file);
    parser.validate_landscape_references(&file);
    file.warnings = parser.warnings;
    (file, parser.problems)
}
