//! Converts a configuration file's YAML tree to settings. Invalid values are reported and omitted.

use crate::base::config::file::{
    ConfigFile, ConfigProblem, Configuration, PathOverride, RuleChoice,
};
use crate::base::config::{Gates, ProviderRules};
use crate::base::deployment::ApplyMode;
use crate::base::finding::Severity;
use crate::base::model::cursor::Spanned;
use crate::base::model::spelling::near;
use crate::base::release::GardenerRelease;
use crate::base::source::Span;
use crate::base::yaml::{NodeId, NodeKind, NodeValue, Tree, YamlDocument};

/// The keys of the file, in the order of its documentation.
pub const KEYS: [&str; 12] = [
    "select",
    "ignore",
    "severity",
    "deny",
    "level",
    "gardener-version",
    "feature-gates",
    "provider-rules",
    "with",
    "exclude",
    "baseline",
    "overrides",
];
/// The top-level keys that [`Configuration`] has in addition to [`KEYS`].
pub(super) const EXTRA_KEYS: &[&str] = &["apply-mode", "landscapes", "check", "stored"];
/// The keys of an override.
pub(super) const OVERRIDE_KEYS: [&str; 4] = ["paths", "select", "ignore", "severity"];
const NO_KEYS: [&str; 0] = [];

/// Parsers for values whose validity is known only to higher layers.
#[derive(Clone, Copy, Debug)]
pub struct ValueParsers {
    /// Validates a rule selector.
    pub selector: fn(&str) -> Result<String, String>,
    /// Parses a `provider-rules` value.
    pub provider: fn(&str) -> Result<ProviderRules, String>,
    /// Validates a path pattern.
    pub pattern: fn(&str) -> Result<String, String>,
}

/// Parses the general settings of a configuration file.
#[must_use]
pub fn read(
    documents: &[YamlDocument<'_>],
    text: &str,
    words: ValueParsers,
) -> (ConfigFile, Vec<ConfigProblem>) {
    let (configuration, problems) = read_configuration(documents, text, words);
    (configuration.general, problems)
}

/// Parses a configuration file and collects its problems. An empty file sets nothing.
#[must_use]
pub fn read_configuration(
    documents: &[YamlDocument<'_>],
    text: &str,
    words: ValueParsers,
) -> (Configuration, Vec<ConfigProblem>) {
    let mut file = Configuration::default();
    let Some((document, root)) = documents
        .first()
        .and_then(|document| Some((document, document.tree.root()?)))
    else {
        return (file, Vec::new());
    };
    let mut reader = ConfigParser {
        tree: &document.tree,
        text,
        words,
        problems: Vec::new(),
    };
    if let Some(second) = documents.get(1) {
        let start = second
            .tree
            .root()
            .map_or(second.span, |root| second.tree.span(root));
        reader.problem(
            Span::new(start.start as usize, start.start as usize),
            "",
            "a configuration file must contain a single YAML document",
        );
    }
    reader.top(root, &mut file);
    (file, reader.problems)
}

/// An entry of a map.
pub(super) struct ConfigEntry<'t> {
    pub key: &'t str,
    pub span: Span,
    pub node: NodeId,
}

pub(super) struct ConfigParser<'t, 's> {
    pub tree: &'t Tree<'s>,
    text: &'t str,
    words: ValueParsers,
    problems: Vec<ConfigProblem>,
}

impl<'t> ConfigParser<'t, '_> {
    pub(super) fn problem(&mut self, span: Span, field: &str, message: impl Into<String>) {
        self.problems.push(ConfigProblem {
            span,
            field: field.to_owned(),
            message: message.into(),
            help: None,
        });
    }

    pub(super) fn helped(
        &mut self,
        span: Span,
        field: &str,
        message: impl Into<String>,
        help: impl Into<String>,
    ) {
        self.problems.push(ConfigProblem {
            span,
            field: field.to_owned(),
            message: message.into(),
            help: Some(help.into()),
        });
    }

    fn top(&mut self, root: NodeId, configuration: &mut Configuration) {
        let file = &mut configuration.general;
        for ConfigEntry { key, node, .. } in
            self.entries(root, "", &[&KEYS[..], EXTRA_KEYS].concat())
        {
            match key {
                "select" => file.rules.select = self.selectors(node, key),
                "ignore" => file.rules.ignore = self.selectors(node, key),
                "severity" => file.rules.severity = self.severities(node, key),
                "deny" => {
                    file.deny = self
                        .scalar(node, key, "error, warning or note")
                        .and_then(|level| self.level(level, key));
                }
                "level" => {
                    file.level = self
                        .scalar(node, key, "error, warning or note")
                        .and_then(|level| self.level(level, key));
                }
                "gardener-version" => {
                    let release = self.version(node, key);
                    file.gardener_minor =
                        release.map(|release| Spanned::new(release.minor(), release.span));
                    configuration.gardener_release = release.map(|release| release.value);
                }
                "feature-gates" => file.feature_gates = self.gates(node, key),
                "provider-rules" => file.provider_rules = self.provider(node, key),
                "with" => file.with = self.texts(node, key, "paths"),
                "exclude" => file.exclude = self.patterns(node, key),
                "baseline" => {
                    file.baseline = self
                        .scalar(node, key, "a path")
                        .map(|path| Spanned::new(path.value.to_owned(), path.span));
                }
                "apply-mode" => configuration.apply_mode = self.apply_mode(node, key),
                "landscapes" => configuration.landscapes = self.landscapes(node, key),
                "stored" => configuration.stored = self.texts(node, key, "paths"),
                "check" => configuration.policy = self.policy(node, key),
                _ => file.overrides = self.overrides(node, key),
            }
        }
        // Gates are checked last, because the version may follow them in the file.
        let minor = file.gardener_minor.map(|minor| minor.value);
        for gate in &file.feature_gates {
            if let Err(reason) = Gates::chosen(
                minor,
                std::iter::once((gate.value.0.as_str(), gate.value.1)),
            ) {
                self.problem(
                    gate.span,
                    &format!("feature-gates.{}", gate.value.0),
                    reason,
                );
            }
        }
    }

    /// Returns the entries whose keys are in `known`. An empty `known` allows any key.
    pub(super) fn entries(
        &mut self,
        node: NodeId,
        field: &str,
        known: &[&'static str],
    ) -> Vec<ConfigEntry<'t>> {
        let mut found = Vec::new();
        match self.tree.value(node) {
            NodeValue::Mapping => {}
            NodeValue::Null => return found,
            _ => {
                let what = if field.is_empty() {
                    "a configuration file must be a map".to_owned()
                } else {
                    format!("`{field}` must be a map")
                };
                self.problem(
                    self.tree.span(node),
                    field,
                    format!("{what} of keys and values, not {}", self.raw(node)),
                );
                return found;
            }
        }
        for entry in self.tree.entries(node) {
            let key = self.tree.key(entry.key);
            if known.is_empty() || known.contains(&key) {
                found.push(ConfigEntry {
                    key,
                    span: self.tree.span(entry.key),
                    node: entry.value,
                });
                continue;
            }
            let list = || format!("valid keys are {}", known.join(", "));
            let help = near(&key.replace('_', "-"), known.iter().copied())
                .or_else(|| {
                    known
                        .iter()
                        .copied()
                        .find(|known| *known == key.replace('_', "-"))
                })
                .map_or_else(list, |name| format!("did you mean `{name}`?"));
            let whole = if field.is_empty() {
                String::new()
            } else {
                format!("{field}.")
            };
            self.helped(
                self.tree.span(entry.key),
                &format!("{whole}{key}"),
                format!("unknown setting `{key}`"),
                help,
            );
        }
        found
    }

    /// Returns a scalar's source text, since `off` and `1.140` are meant as strings.
    fn scalar(&mut self, node: NodeId, field: &str, expected: &str) -> Option<Spanned<&'t str>> {
        let target = self.tree.target(node);
        let span = self.tree.span(node);
        let text = match (self.tree.node(target).kind, self.tree.value(node)) {
            (_, NodeValue::String(text)) => text,
            (NodeKind::Scalar { .. }, value) if value != NodeValue::Null => {
                self.tree.raw(target, self.text)
            }
            (_, value) => {
                let found = if value == NodeValue::Null {
                    "nothing".to_owned()
                } else {
                    self.raw(node)
                };
                self.problem(span, field, format!("expected {expected}, found {found}"));
                return None;
            }
        };
        if text.trim().is_empty() {
            self.problem(
                span,
                field,
                format!("expected {expected}, found an empty string"),
            );
            return None;
        }
        Some(Spanned::new(text, span))
    }

    fn apply_mode(&mut self, node: NodeId, field: &str) -> Option<Spanned<ApplyMode>> {
        let name = self.scalar(node, field, "an apply mode")?;
        let mode = ApplyMode::from_name(name.value);
        if mode.is_none() {
            let available: Vec<_> = ApplyMode::SUPPORTED
                .iter()
                .map(|mode| mode.as_str())
                .collect();
            let available = available.join(", ");
            self.problem(
                name.span,
                field,
                format!(
                    "unknown apply mode `{}` (available: {available})",
                    name.value.escape_debug()
                ),
            );
        }
        Some(Spanned::new(mode?, name.span))
    }

    pub(super) fn string(&mut self, node: NodeId, field: &str, expected: &str) -> Option<String> {
        Some(self.scalar(node, field, expected)?.value.to_owned())
    }

    /// Returns the items of a list with their field paths.
    pub(super) fn list_items(&mut self, node: NodeId, field: &str) -> Vec<(NodeId, String)> {
        if self.tree.value(node) != NodeValue::Sequence {
            let message = format!("expected a list, found {}", self.raw(node));
            self.problem(self.tree.span(node), field, message);
        }
        let items = self.tree.items(node).iter().enumerate();
        items
            .map(|(index, item)| (*item, format!("{field}[{index}]")))
            .collect()
    }

    /// Reports each of `keys` that a map lacks.
    pub(super) fn require(&mut self, map: NodeId, field: &str, keys: &[&str]) {
        for key in keys {
            if self.tree.get(map, key).is_none() {
                self.problem(self.tree.span(map), field, format!("`{key}` is required"));
            }
        }
    }

    /// Accepts a list of scalars or a single scalar.
    fn scalars(&mut self, node: NodeId, field: &str, expected: &str) -> Vec<Spanned<&'t str>> {
        match self.tree.value(node) {
            NodeValue::Null => Vec::new(),
            NodeValue::Sequence => {
                let items: Vec<NodeId> = self.tree.items(node).to_vec();
                let one = |(index, item)| self.scalar(item, &format!("{field}[{index}]"), expected);
                items.into_iter().enumerate().filter_map(one).collect()
            }
            _ => self
                .scalar(node, field, &format!("a list of {expected}"))
                .into_iter()
                .collect(),
        }
    }

    pub(super) fn texts(
        &mut self,
        node: NodeId,
        field: &str,
        expected: &str,
    ) -> Vec<Spanned<String>> {
        self.scalars(node, field, expected)
            .into_iter()
            .map(|text| Spanned::new(text.value.to_owned(), text.span))
            .collect()
    }

    fn selectors(&mut self, node: NodeId, field: &str) -> Vec<Spanned<String>> {
        self.checked(node, field, "rules or groups", self.words.selector)
    }

    pub(super) fn patterns(&mut self, node: NodeId, field: &str) -> Vec<Spanned<String>> {
        self.checked(node, field, "patterns", self.words.pattern)
    }

    fn checked(
        &mut self,
        node: NodeId,
        field: &str,
        expected: &str,
        check: fn(&str) -> Result<String, String>,
    ) -> Vec<Spanned<String>> {
        let mut good = Vec::new();
        for text in self.scalars(node, field, expected) {
            match check(text.value) {
                Ok(word) => good.push(Spanned::new(word, text.span)),
                Err(reason) => self.reasoned(text.span, field, &reason),
            }
        }
        good
    }

    /// Reports a problem of the form `message; help`.
    fn reasoned(&mut self, span: Span, field: &str, reason: &str) {
        match reason.split_once("; ") {
            Some((message, help)) => self.helped(span, field, message, help),
            None => self.problem(span, field, reason),
        }
    }

    fn severities(&mut self, node: NodeId, field: &str) -> Vec<Spanned<(String, Severity)>> {
        let mut good = Vec::new();
        for ConfigEntry {
            key,
            span,
            node: value,
        } in self.entries(node, field, &NO_KEYS)
        {
            let path = format!("{field}.{key}");
            let level = self
                .scalar(value, &path, "error, warning or note")
                .and_then(|level| self.level(level, &path));
            match ((self.words.selector)(key), level) {
                (Ok(rule), Some(level)) => good.push(Spanned::new((rule, level.value), span)),
                (Err(reason), _) => self.reasoned(span, &path, &reason),
                (Ok(_), None) => {}
            }
        }
        good
    }

    fn level(&mut self, word: Spanned<&str>, field: &str) -> Option<Spanned<Severity>> {
        let level = Severity::ALL
            .into_iter()
            .find(|severity| severity.as_str() == word.value);
        if level.is_none() {
            let words = Severity::ALL.map(Severity::as_str);
            let intended = near(word.value, words).or_else(|| {
                words
                    .into_iter()
                    .find(|known| known.starts_with(word.value))
            });
            let message = format!(
                "unknown severity `{}` (available: error, warning, note)",
                word.value
            );
            match intended {
                Some(intended) => self.helped(
                    word.span,
                    field,
                    message,
                    format!("did you mean `{intended}`?"),
                ),
                None if matches!(field, "deny" | "level") => {
                    self.problem(word.span, field, message);
                }
                None => self.helped(
                    word.span,
                    field,
                    message,
                    "to disable a rule, list it under `ignore`",
                ),
            }
        }
        level.map(|level| Spanned::new(level, word.span))
    }

    pub(super) fn version(
        &mut self,
        node: NodeId,
        field: &str,
    ) -> Option<Spanned<GardenerRelease>> {
        let word = self.scalar(node, field, "a Gardener version such as \"1.145\"")?;
        match word.value.parse::<GardenerRelease>() {
            Ok(release) => Some(Spanned::new(release, word.span)),
            Err(error) => {
                self.reasoned(word.span, field, &error.to_string());
                None
            }
        }
    }

    fn provider(&mut self, node: NodeId, field: &str) -> Option<Spanned<ProviderRules>> {
        let word = self.scalar(node, field, "own, off or a type such as aws")?;
        let rules = match word.value {
            "own" => Ok(ProviderRules::ByType),
            // YAML reads `off` as a boolean.
            "off" | "false" => Ok(ProviderRules::Off),
            name => (self.words.provider)(name),
        };
        rules
            .map_err(|reason| self.reasoned(word.span, field, &reason))
            .ok()
            .map(|rules| Spanned::new(rules, word.span))
    }

    pub(super) fn gates(&mut self, node: NodeId, field: &str) -> Vec<Spanned<(String, bool)>> {
        let mut good = Vec::new();
        for ConfigEntry {
            key,
            span,
            node: value,
        } in self.entries(node, field, &NO_KEYS)
        {
            let path = format!("{field}.{key}");
            if let NodeValue::Bool(on) = self.tree.value(value) {
                good.push(Spanned::new((key.to_owned(), on), span));
            } else {
                self.problem(
                    self.tree.span(value),
                    &path,
                    format!("expected true or false, found {}", self.raw(value)),
                );
            }
        }
        good
    }

    fn overrides(&mut self, node: NodeId, field: &str) -> Vec<PathOverride> {
        if !matches!(self.tree.value(node), NodeValue::Sequence | NodeValue::Null) {
            let help = "such as\n- paths: [legacy/]\n  ignore: [design]";
            self.helped(
                self.tree.span(node),
                field,
                "`overrides` must be a list of entries with `paths`",
                help,
            );
        }
        let items: Vec<NodeId> = self.tree.items(node).to_vec();
        items
            .into_iter()
            .enumerate()
            .map(|(index, item)| self.one_override(item, &format!("{field}[{index}]")))
            .collect()
    }

    fn one_override(&mut self, item: NodeId, field: &str) -> PathOverride {
        let mut paths = Vec::new();
        let mut rules = RuleChoice::default();
        let mut pathless = true;
        for ConfigEntry {
            key, node: value, ..
        } in self.entries(item, field, &OVERRIDE_KEYS)
        {
            let path = format!("{field}.{key}");
            match key {
                "select" => rules.select = self.selectors(value, &path),
                "ignore" => rules.ignore = self.selectors(value, &path),
                "severity" => rules.severity = self.severities(value, &path),
                _ => {
                    pathless = self.tree.items(value).is_empty()
                        && !matches!(self.tree.value(value), NodeValue::String(_));
                    paths = self.patterns(value, &path);
                }
            }
        }
        if pathless {
            let span = self
                .tree
                .entries(item)
                .next()
                .map_or(self.tree.span(item), |entry| self.tree.span(entry.key));
            self.helped(
                span,
                field,
                "this override has no `paths`, so it never applies",
                "add patterns such as `paths: [legacy/]`",
            );
        }
        PathOverride { paths, rules }
    }

    /// The text of a node, on one line and not too long.
    fn raw(&self, node: NodeId) -> String {
        match self.tree.value(node) {
            NodeValue::Mapping => "a map".to_owned(),
            NodeValue::Sequence => "a list".to_owned(),
            NodeValue::Null => "nothing".to_owned(),
            _ => {
                let text = self
                    .tree
                    .raw(node, self.text)
                    .lines()
                    .next()
                    .unwrap_or_default();
                format!("`{}`", text.chars().take(60).collect::<String>())
            }
        }
    }
}
