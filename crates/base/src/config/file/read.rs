//! Converts a configuration file's YAML tree to settings. Invalid values are reported and omitted.

use crate::config::file::{ConfigProblem, PathOverride};
use crate::config::{ProviderRules, validate_gate_release};
use crate::deployment::ApplyMode;
use crate::finding::Severity;
use crate::model::cursor::Cursor;
use crate::model::cursor::Spanned;
use crate::model::spelling::near;
use crate::release::GardenerRelease;
use crate::secrets::{ManifestText, ValueContext};
use crate::source::Span;
use crate::yaml::{NodeId, NodeKind, NodeValue, Tree};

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

/// An entry of a map.
pub(super) struct ConfigEntry<'t> {
    pub key: &'t str,
    pub span: Span,
    pub node: NodeId,
}

pub(super) struct ConfigParser<'t, 's> {
    pub tree: &'t Tree<'s>,
    pub text: &'t str,
    pub parsers: ValueParsers,
    pub problems: Vec<ConfigProblem>,
    pub warnings: Vec<ConfigProblem>,
    /// The landscapes that `check.accept` names.
    pub landscape_references: Vec<Spanned<String>>,
}

impl<'t> ConfigParser<'t, '_> {
    pub(super) fn problem(&mut self, span: Span, field: &str, message: impl Into<String>) {
        self.report(span, field, message.into(), None);
    }

    pub(super) fn warn(&mut self, span: Span, field: &str, message: String) {
        self.warnings.push(ConfigProblem { span, field: field.to_owned(), message, help: None });
    }

    pub(super) fn report(&mut self, span: Span, field: &str, message: String, help: Option<&str>) {
        self.problems.push(ConfigProblem {
            span,
            field: field.to_owned(),
            message,
            help: help.map(str::to_owned),
        });
    }

    /// Reports the gates that Gardener 1.`minor` does not have yet.
    pub(super) fn validate_gates(
        &mut self,
        gates: &[Spanned<(String, bool)>],
        field: &str,
        minor: Option<u64>,
    ) {
        for gate in gates {
            let (name, _) = &gate.value;
            if let Err(error) = validate_gate_release(name, minor) {
                self.problem(gate.span, &format!("{field}.{name}"), error.to_string());
            }
        }
    }

    /// Returns the entries whose keys are in `valid_keys`. An empty `valid_keys` allows any key.
    pub(super) fn entries(
        &mut self,
        node: NodeId,
        field: &str,
        valid_keys: &[&'static str],
    ) -> Vec<ConfigEntry<'t>> {
        let mut entries = Vec::new();
        match self.tree.value(node) {
            NodeValue::Mapping => {}
            NodeValue::Null => return entries,
            _ => {
                let subject = match field {
                    "" => "a configuration file".to_owned(),
                    _ => format!("`{field}`"),
                };
                let actual = self.describe_node(node);
                let message = format!("{subject} must be a map of keys and values, not {actual}");
                self.problem(self.tree.span(node), field, message);
                return entries;
            }
        }
        for entry in self.tree.entries(node) {
            let key = self.tree.key(entry.key);
            let span = self.tree.span(entry.key);
            if valid_keys.is_empty() || valid_keys.contains(&key) {
                entries.push(ConfigEntry { key, span, node: entry.value });
                continue;
            }
            let list = || format!("valid keys are {}", valid_keys.join(", "));
            let hyphenated = key.replace('_', "-");
            let help = near(&hyphenated, valid_keys.iter().copied())
                .or_else(|| valid_keys.iter().copied().find(|name| *name == hyphenated))
                .map_or_else(list, |name| format!("did you mean `{name}`?"));
            let path = match field {
                "" => key.to_owned(),
                _ => format!("{field}.{key}"),
            };
            self.report(span, &path, format!("unknown setting `{key}`"), Some(&help));
        }
        entries
    }

    /// Returns a scalar's source text, since `off` and `1.140` are meant as strings.
    pub(super) fn scalar(
        &mut self,
        node: NodeId,
        field: &str,
        expected: &str,
    ) -> Option<Spanned<&'t str>> {
        let target = self.tree.target(node);
        let span = self.tree.span(node);
        let text = match (self.tree.node(target).kind, self.tree.value(node)) {
            (_, NodeValue::String(text)) => text,
            (NodeKind::Scalar { .. }, value) if value != NodeValue::Null => {
                self.tree.raw(target, self.text)
            }
            _ => {
                let message = format!("expected {expected}, found {}", self.describe_node(node));
                self.problem(span, field, message);
                return None;
            }
        };
        if text.trim().is_empty() {
            let message = format!("expected {expected}, found an empty string");
            self.problem(span, field, message);
            return None;
        }
        Some(Spanned::new(text, span))
    }

    pub(super) fn apply_mode(&mut self, node: NodeId, field: &str) -> Option<Spanned<ApplyMode>> {
        let name = self.scalar(node, field, "an apply mode")?;
        let mode = ApplyMode::from_name(name.value);
        if mode.is_none() {
            let available = ApplyMode::ALL.iter().map(|mode| mode.as_str());
            let message = format!(
                "unknown apply mode `{}` (available: {})",
                name.value.escape_debug(),
                available.collect::<Vec<_>>().join(", ")
            );
            self.problem(name.span, field, message);
        }
        Some(Spanned::new(mode?, name.span))
    }

    pub(super) fn string(&mut self, node: NodeId, field: &str, expected: &str) -> Option<String> {
        Some(self.scalar(node, field, expected)?.value.to_owned())
    }

    /// Returns the items of a list with their field paths.
    pub(super) fn list_items(&mut self, node: NodeId, field: &str) -> Vec<(NodeId, String)> {
        if self.tree.value(node) != NodeValue::Sequence {
            let message = format!("expected a list, found {}", self.describe_node(node));
            self.problem(self.tree.span(node), field, message);
        }
        let items = self.tree.items(node).iter().enumerate();
        items.map(|(index, item)| (*item, format!("{field}[{index}]"))).collect()
    }

    /// Accepts a list of scalars or a single scalar.
    fn scalars(&mut self, node: NodeId, field: &str, expected: &str) -> Vec<Spanned<&'t str>> {
        match self.tree.value(node) {
            NodeValue::Null => Vec::new(),
            NodeValue::Sequence => self
                .list_items(node, field)
                .into_iter()
                .filter_map(|(item, path)| self.scalar(item, &path, expected))
                .collect(),
            _ => self.scalar(node, field, &format!("a list of {expected}")).into_iter().collect(),
        }
    }

    pub(super) fn strings(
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

    pub(super) fn selectors(&mut self, node: NodeId, field: &str) -> Vec<Spanned<String>> {
        self.validated_strings(node, field, "rules or groups", self.parsers.selector)
    }

    pub(super) fn patterns(&mut self, node: NodeId, field: &str) -> Vec<Spanned<String>> {
        let patterns = self.validated_strings(node, field, "patterns", self.parsers.pattern);
        for pattern in
            patterns.iter().filter(|pattern| pattern.starts_with(['“', '”', '„', '‘', '’']))
        {
            let message =
                format!("the typographic quotes of `{}` are part of the pattern", pattern.value);
            self.warn(pattern.span, field, message);
        }
        patterns
    }

    fn validated_strings(
        &mut self,
        node: NodeId,
        field: &str,
        expected: &str,
        check: fn(&str) -> Result<String, String>,
    ) -> Vec<Spanned<String>> {
        let mut values = Vec::new();
        for text in self.scalars(node, field, expected) {
            match check(text.value) {
                Ok(value) => values.push(Spanned::new(value, text.span)),
                Err(reason) => self.problem(text.span, field, &reason),
            }
        }
        values
    }

    pub(super) fn severities(
        &mut self,
        map: NodeId,
        field: &str,
    ) -> Vec<Spanned<(String, Severity)>> {
        let mut severities = Vec::new();
        for ConfigEntry { key, span, node } in self.entries(map, field, &[]) {
            let path = format!("{field}.{key}");
            let level = self.level(node, &path);
            match ((self.parsers.selector)(key), level) {
                (Ok(rule), Some(level)) => severities.push(Spanned::new((rule, level.value), span)),
                (Err(reason), _) => self.problem(span, &path, &reason),
                (Ok(_), None) => {}
            }
        }
        severities
    }

    pub(super) fn level(&mut self, node: NodeId, field: &str) -> Option<Spanned<Severity>> {
        let scalar = self.scalar(node, field, "error, warning or note")?;
        let level = Severity::ALL.into_iter().find(|severity| severity.as_str() == scalar.value);
        if level.is_none() {
            let names = Severity::ALL.map(Severity::as_str);
            let intended = near(scalar.value, names)
                .or_else(|| names.into_iter().find(|name| name.starts_with(scalar.value)));
            let message =
                format!("unknown severity `{}` (available: error, warning, note)", scalar.value);
            let help = match intended {
                Some(intended) => Some(format!("did you mean `{intended}`?")),
                None if matches!(field, "deny" | "level") => None,
                None => Some("to disable a rule, list it under `ignore`".to_owned()),
            };
            self.report(scalar.span, field, message, help.as_deref());
        }
        level.map(|level| Spanned::new(level, scalar.span))
    }

    pub(super) fn version(
        &mut self,
        node: NodeId,
        field: &str,
    ) -> Option<Spanned<GardenerRelease>> {
        let scalar = self.scalar(node, field, "a Gardener version such as \"1.145\"")?;
        match scalar.value.parse::<GardenerRelease>() {
            Ok(release) => Some(Spanned::new(release, scalar.span)),
            Err(error) => {
                self.problem(scalar.span, field, error.to_string());
                None
            }
        }
    }

    pub(super) fn provider(&mut self, node: NodeId, field: &str) -> Option<Spanned<ProviderRules>> {
        let scalar = self.scalar(node, field, "own, off or a type such as aws")?;
        let rules = match scalar.value {
            "own" => Ok(ProviderRules::ByType),
            // YAML reads `off` as a boolean.
            "off" | "false" => Ok(ProviderRules::Off),
            name => (self.parsers.provider)(name),
        };
        rules
            .map_err(|reason| self.problem(scalar.span, field, &reason))
            .ok()
            .map(|rules| Spanned::new(rules, scalar.span))
    }

    pub(super) fn gates(&mut self, map: NodeId, field: &str) -> Vec<Spanned<(String, bool)>> {
        let mut gates = Vec::new();
        for ConfigEntry { key, span, node } in self.entries(map, field, &[]) {
            let path = format!("{field}.{key}");
            if let NodeValue::Bool(on) = self.tree.value(node) {
                gates.push(Spanned::new((key.to_owned(), on), span));
            } else {
                let message = format!("expected true or false, found {}", self.describe_node(node));
                self.problem(self.tree.span(node), &path, message);
            }
        }
        gates
    }

    pub(super) fn overrides(&mut self, node: NodeId, field: &str) -> Vec<PathOverride> {
        if !matches!(self.tree.value(node), NodeValue::Sequence | NodeValue::Null) {
            let help = "such as\n- paths: [legacy/]\n  ignore: [design]";
            let message = "`overrides` must be a list of entries with `paths`".to_owned();
            self.report(self.tree.span(node), field, message, Some(help));
        }
        let items = self.tree.items(node).iter().enumerate();
        items.map(|(index, item)| self.path_override(*item, &format!("{field}[{index}]"))).collect()
    }

    fn path_override(&mut self, item: NodeId, field: &str) -> PathOverride {
        let entry = self.partial_section(item, field);
        let lacks_paths = self.tree.get(item, "paths").is_none_or(|paths| {
            self.tree.items(paths.value).is_empty()
                && !matches!(self.tree.value(paths.value), NodeValue::String(_))
        });
        if lacks_paths {
            let first_key = self.tree.entries(item).next().map(|entry| entry.key);
            let span = self.tree.span(first_key.unwrap_or(item));
            let message = "this override has no `paths`, so it never applies".to_owned();
            let help = "add patterns such as `paths: [legacy/]`";
            self.report(span, field, message, Some(help));
        }
        entry
    }

    /// Describes a node in a message. A scalar is quoted and truncated.
    fn describe_node(&self, node: NodeId) -> String {
        match self.tree.value(node) {
            NodeValue::Mapping => "a map".to_owned(),
            NodeValue::Sequence => "a list".to_owned(),
            NodeValue::Null => "nothing".to_owned(),
            _ => {
                let text = self.tree.raw(node, self.text).lines().next().unwrap_or_default();
                let context = ValueContext::locate(Cursor::new(self.tree, self.text, node));
                let masked = ManifestText::new(context, text.to_owned()).to_string();
                format!("`{}`", masked.chars().take(60).collect::<String>())
            }
        }
    }
}
