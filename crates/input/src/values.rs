//! Parsers for option values. Errors give an example or suggest the closest valid name.

use std::fmt;
use std::path::{Path, PathBuf};

use cpcap_analysis::uses::{EntryKey, EntryKind};
use cpcap_base::config::{self, ProviderRules};
use cpcap_base::finding::Severity;
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::spelling;
use cpcap_base::model::time::Time;
use cpcap_base::release::GardenerRelease;
use cpcap_base::text::LONGEST;
use cpcap_gardener::matching::{NamePattern, VersionPattern};
use cpcap_gardener::provider;
use cpcap_host::{CliError, CliResult};
use cpcap_linter::rules;
use cpcap_linter::rules::suggestions::{did_you_mean, selectors};
use cpcap_output::views::verbs::RbacSubject;

/// An invalid option value.
#[derive(Debug)]
pub enum ValueError {
    /// The value does not have the expected syntax.
    Syntax { problem: Option<String>, expected: &'static str },
    /// The value is not one of the known names. `hint` continues the sentence.
    UnknownName { kind: &'static str, name: String, hint: String },
    /// The value is invalid for another reason.
    Rejected(String),
}

impl ValueError {
    fn expected(expected: &'static str) -> Self {
        Self::Syntax { problem: None, expected }
    }

    fn syntax(problem: impl fmt::Display, expected: &'static str) -> Self {
        Self::Syntax { problem: Some(problem.to_string()), expected }
    }

    /// Suggests the closest of the `known` names, or lists all of them.
    pub fn unknown<'a>(
        kind: &'static str,
        name: &str,
        known: impl IntoIterator<Item = &'a str>,
    ) -> Self {
        let known: Vec<&str> = known.into_iter().collect();
        let hint = match spelling::near(name, known.iter().copied()) {
            Some(closest) => format!("; did you mean `{closest}`?"),
            None => format!(" (available: {})", known.join(", ")),
        };
        Self::UnknownName { kind, name: name.to_owned(), hint }
    }
}

impl fmt::Display for ValueError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Syntax { problem, expected } => match problem {
                Some(problem) => write!(f, "{problem}; expected {expected}"),
                None => write!(f, "expected {expected}"),
            },
            Self::UnknownName { kind, name, hint } => write!(f, "unknown {kind} `{name}`{hint}"),
            Self::Rejected(message) => f.write_str(message),
        }
    }
}

impl std::error::Error for ValueError {}

/// An absolute time, or a duration from now.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TimeArg {
    At(Time),
    /// This number of seconds from now.
    In(i64),
}

impl TimeArg {
    pub fn resolve(self, now: Time) -> Time {
        match self {
            Self::At(time) => time,
            Self::In(seconds) => Time::from_unix(now.unix().saturating_add(seconds)),
        }
    }

    /// Resolves `when`, defaulting to `now`.
    pub fn or_now(when: Option<Self>, now: Time) -> Time {
        when.map_or(now, |when| when.resolve(now))
    }
}

/// The maximum duration: a thousand years.
const MAX_HOURS: i64 = 1000 * 366 * 24;

/// Parses an RFC 3339 timestamp, a date (midnight UTC), or a duration such as `90d`, `2w` or `12h`.
pub fn parse_time(text: &str) -> Result<TimeArg, ValueError> {
    if let (10, Ok(midnight)) = (text.len(), Time::parse_now(&format!("{text}T00:00:00Z"))) {
        return Ok(TimeArg::At(midnight));
    }
    let expected = "a date (2027-01-31), an RFC 3339 timestamp (2027-01-31T00:00:00Z) or a \
                    duration from now (90d, 2w, 12h)";
    let digits = text.bytes().take_while(u8::is_ascii_digit).count();
    let (number, unit) = text.split_at(digits);
    let is_letter = |c: char| c.is_ascii_alphabetic();
    // For a word such as `tomorrow`, the details of the timestamp parser would only confuse.
    if number.is_empty() && !text.is_empty() && !text.starts_with(char::is_whitespace) {
        return Err(ValueError::expected(expected));
    }
    if unit.is_empty() && (1..4).contains(&digits) {
        return Err(ValueError::syntax(format!("missing time unit, as in `{number}d`"), expected));
    }
    if number.is_empty() || unit.is_empty() || !unit.chars().all(is_letter) {
        return Time::parse_now(text)
            .map(TimeArg::At)
            .map_err(|error| ValueError::syntax(error, expected));
    }
    let hours = match unit {
        "h" => 1,
        "d" => 24,
        "w" => 7 * 24,
        _ => {
            return Err(ValueError::syntax(format!("unknown time unit `{unit}`"), expected));
        }
    };
    number
        .parse::<i64>()
        .ok()
        .and_then(|number| number.checked_mul(hours))
        .filter(|hours| *hours <= MAX_HOURS)
        .map(|hours| TimeArg::In(hours * 3600))
        .ok_or_else(|| {
            ValueError::syntax(format!("{text} is more than a thousand years"), expected)
        })
}

/// Parses `RULE=LEVEL`.
pub(crate) fn parse_severity_override(text: &str) -> Result<(String, Severity), ValueError> {
    let expected = "RULE=LEVEL such as lifecycle/dropped-on-create=error";
    let (rule, level) = text.split_once('=').ok_or(ValueError::expected(expected))?;
    let level =
        Severity::ALL.into_iter().find(|severity| severity.as_str() == level).ok_or_else(|| {
            ValueError::unknown("severity", level, Severity::ALL.map(Severity::as_str))
        })?;
    Ok((parse_rule_selector(rule)?, level))
}

/// Parses a rule name, a group name or `all`.
pub fn parse_rule_selector(text: &str) -> Result<String, ValueError> {
    if rules::all().any(|rule| config::selector_specificity(text, rule.name).is_some()) {
        return Ok(text.to_owned());
    }
    let hint = did_you_mean(text, selectors())
        .unwrap_or_else(|| "run `cpcap rules` for a list".to_owned());
    Err(ValueError::UnknownName {
        kind: "rule or group",
        name: text.to_owned(),
        hint: format!("; {hint}"),
    })
}

/// Parses a provider type or `off`.
pub(crate) fn parse_provider_rules(text: &str) -> Result<ProviderRules, ValueError> {
    if text == "off" {
        return Ok(ProviderRules::Off);
    }
    if provider::find(text).is_some() {
        return Ok(ProviderRules::Always(text.to_owned()));
    }
    let known = provider::ALL.iter().map(|provider| provider.name);
    Err(ValueError::unknown("provider", text, known.chain(["off"])))
}

/// Parses a feature gate setting, `NAME=BOOL`.
pub(crate) fn parse_feature_gate(text: &str) -> Result<(String, bool), ValueError> {
    let expected = "NAME=true or NAME=false, such as VersionClassificationLifecycle=true";
    let (name, value) = text.split_once('=').ok_or(ValueError::expected(expected))?;
    let value = match value {
        "true" => true,
        "false" => false,
        _ => {
            return Err(ValueError::syntax(format!("`{value}` is not a boolean"), expected));
        }
    };
    Ok((name.to_owned(), value))
}

/// Accepts the name of a flavor, or `NAME=VALUE`.
pub fn parse_flavor(text: &str) -> Result<String, ValueError> {
    let text = text.trim();
    if text.split('=').any(str::is_empty) {
        return Err(ValueError::expected("a flavor such as 'amd64 gen1', or NAME=VALUE"));
    }
    Ok(text.to_owned())
}

/// Validates a `.gitignore` pattern.
pub(crate) fn parse_path_pattern(text: &str) -> Result<String, ValueError> {
    let mut builder = ignore::gitignore::GitignoreBuilder::new("");
    match builder.add_line(None, text) {
        Ok(_) if text.starts_with('#') => {
            Err(ValueError::syntax("a leading `#` starts a comment", "`\\#`"))
        }
        Ok(_) => Ok(text.to_owned()),
        Err(error) => Err(ValueError::syntax(
            format!("invalid pattern: {error}"),
            "a .gitignore pattern such as legacy/ or *.tmpl.yaml",
        )),
    }
}

pub fn parse_classification(text: &str) -> Result<Classification, ValueError> {
    let known = Classification::ALL.map(Classification::as_str);
    Classification::parse(text).ok_or_else(|| ValueError::unknown("classification", text, known))
}

/// Parses a size such as `1048576` or `64MiB` into bytes.
pub(crate) fn parse_size(text: &str) -> Result<u64, ValueError> {
    let expected = || {
        ValueError::syntax(
            format!("`{text}` is not a size"),
            "bytes or a number with KiB, MiB or GiB, such as 128MiB",
        )
    };
    let digits = text.bytes().take_while(u8::is_ascii_digit).count();
    let factor = match text[digits..].trim_start() {
        "" | "B" => 1,
        "KiB" => 1 << 10,
        "MiB" => 1 << 20,
        "GiB" => 1 << 30,
        _ => return Err(expected()),
    };
    let bytes = text[..digits]
        .parse::<u64>()
        .ok()
        .and_then(|number| number.checked_mul(factor))
        .ok_or_else(expected)?;
    if bytes > u64::from(LONGEST) {
        Err(ValueError::syntax(format!("`{text}` is too large"), "less than 2GiB"))
    } else {
        Ok(bytes)
    }
}

/// Formats a size in the largest exact unit, such as `64 MiB`.
pub(crate) fn format_size(bytes: u64) -> String {
    [("GiB", 1 << 30), ("MiB", 1 << 20), ("KiB", 1 << 10)]
        .into_iter()
        .find(|(_, factor)| bytes > 0 && bytes.is_multiple_of(*factor))
        .map_or_else(
            || format!("{bytes} {}", if bytes == 1 { "byte" } else { "bytes" }),
            |(unit, factor)| format!("{} {unit}", bytes / factor),
        )
}

/// Splits the positional arguments of `add` and `retire` into the profile entry and the input paths.
/// `usage` shows the syntax for an image version.
pub fn parse_entry<'a>(
    kind: EntryKind,
    words: &'a [String],
    usage: &str,
    cwd: &Path,
) -> CliResult<(EntryKey<'a>, Vec<PathBuf>)> {
    let mut words = words.iter().map(String::as_str);
    let first = words.next().unwrap_or_default();
    let (image, name) = match kind {
        EntryKind::ImageVersion => {
            first.split_once(':').or_else(|| Some((first, words.next()?))).ok_or_else(|| {
                CliError::usage(format!("specify both the image and the version: `{usage}`"))
            })?
        }
        _ => ("", first),
    };
    // Catch a second version or machine type before the first one is edited.
    let is_path = |word: &str| {
        word == "-"
            || word.contains(['/', '*', '?', '['])
            || [".yaml", ".yml", ".json"].iter().any(|extension| word.ends_with(*extension))
            || cwd.join(word).exists()
    };
    if let Some(word) = words.clone().find(|word| !is_path(word)) {
        return Err(CliError::usage(format!(
            "`{word}` is not a file or directory; specify one entry at a time"
        )));
    }
    Ok((EntryKey { what: kind, image, name }, words.map(PathBuf::from).collect()))
}

/// Parses an RBAC user name.
pub fn parse_user(text: &str) -> Result<RbacSubject, ValueError> {
    parse_name(text).map(RbacSubject::User)
}

/// Parses an RBAC group name.
pub fn parse_group(text: &str) -> Result<RbacSubject, ValueError> {
    parse_name(text).map(RbacSubject::Group)
}

fn parse_name(text: &str) -> Result<String, ValueError> {
    if text.trim().is_empty() {
        Err(ValueError::expected("a non-empty name"))
    } else {
        Ok(text.to_owned())
    }
}

/// Parses a service account, `NAMESPACE:NAME`.
pub fn parse_service_account(text: &str) -> Result<RbacSubject, ValueError> {
    let name = text.trim_prefix("system:serviceaccount:");
    match name.split_once(':') {
        Some((namespace, name))
            if !namespace.is_empty() && !name.is_empty() && !name.contains(':') =>
        {
            Ok(RbacSubject::ServiceAccount {
                namespace: namespace.to_owned(),
                name: name.to_owned(),
            })
        }
        _ => Err(ValueError::expected("NAMESPACE:NAME such as garden-project:deployer")),
    }
}

/// The value of `--image`: `NAME` or `NAME:VERSION`.
#[derive(Clone, Debug)]
pub struct ImageSelector {
    name: NamePattern,
    version: Option<VersionPattern>,
}

impl ImageSelector {
    pub fn parse(text: &str) -> Result<Self, ValueError> {
        let (name, version) = match text.split_once(':') {
            Some(("", _) | (_, "")) => return Err(ValueError::expected("NAME or NAME:VERSION")),
            Some((name, version)) => (name, Some(version)),
            None => (text, None),
        };
        Ok(Self {
            name: NamePattern::parse(name).map_err(ValueError::Rejected)?,
            version: version
                .map(VersionPattern::parse)
                .transpose()
                .map_err(ValueError::Rejected)?,
        })
    }

    pub fn names(images: &[Self]) -> Vec<NamePattern> {
        images.iter().map(|image| image.name.clone()).collect()
    }

    /// Combines the versions in `images` with those of `--version`, which apply to every image.
    pub fn versions(images: &[Self], shared: &[VersionPattern]) -> Vec<VersionPattern> {
        let mut versions = shared.to_vec();
        if images.iter().any(|image| image.version.is_some()) {
            let any_version =
                if shared.is_empty() { VersionPattern::parse("*").ok() } else { None };
            versions.extend(images.iter().filter_map(|image| {
                let version = image.version.as_ref().or(any_version.as_ref())?;
                Some(version.clone().for_image(image.name.clone()))
            }));
        }
        versions
    }
}

/// Parses `1.35` or `v1.35.2` into the minor version.
pub fn parse_kubernetes_target(text: &str) -> Result<u64, ValueError> {
    let supported = GardenerRelease::ASSUMED.kubernetes_minors();
    let newest = supported.map_or(0, |minors| *minors.end());
    config::gardener_minor(text).ok().filter(|minor| *minor <= newest).ok_or_else(|| {
        ValueError::Rejected(format!("expected a Kubernetes version up to 1.{newest}"))
    })
}
