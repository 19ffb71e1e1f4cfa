//! The `check` section: which risks fail `cpcap check`.

use crate::config::file::Configuration;
use crate::config::file::read::{ConfigEntry, ConfigParser};
use crate::config::risk::{RISK_NAMES, RiskKind};
use crate::config::shoot_pattern::find_mistake;
use crate::model::cursor::Spanned;
use crate::model::shoot::SHOOT_PURPOSES;
use crate::model::time::Time;
use crate::yaml::{NodeId, NodeValue};

const POLICY_KEYS: [&str; 8] = [
    "fail-on",
    "forced-upgrade-days",
    "deny-node-replacement",
    "protect",
    "accept",
    "allow-missing",
    "create-only",
    "promotion-order",
];
/// Stands for the risks that fail by default, in `fail-on`.
pub(super) const DEFAULT_RISKS: &str = "default";
const ACCEPTANCE_KEYS: [&str; 6] = ["risk", "reason", "landscape", "shoots", "entries", "until"];

/// Decides which risks to existing Shoots fail `cpcap check`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CheckPolicy {
    /// The risks that fail the check.
    pub fail_on: Vec<&'static str>,
    /// A newly forced upgrade fails the check if it is due within this number of days.
    pub forced_upgrade_days: u16,
    /// The Shoots, as patterns for the name or `namespace/name`, in which replacing nodes fails the check.
    pub deny_node_replacement: Vec<glob::Pattern>,
    /// The Shoots in which removals, hibernation and hazards fail the check.
    pub protect: ProtectedShoots,
    /// Intended risks.
    pub accept: Vec<AcceptedRisk>,
    /// The halves of a landscape whose absence does not fail the check.
    pub allow_missing: AllowMissing,
    /// Patterns of the files whose Shoots are created anew, and never updated.
    pub create_only: Vec<Spanned<String>>,
    /// The names of the landscapes, in the order in which a version becomes supported.
    pub promotion_order: Vec<Spanned<String>>,
}

/// The value of `check.protect`. A Shoot that matches either list is protected.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ProtectedShoots {
    pub purposes: Vec<&'static str>,
    /// Patterns for the name or `namespace/name`.
    pub shoots: Vec<glob::Pattern>,
    /// Whether opening the API server, or changing a login audience, needs approval too.
    pub exposure: bool,
}

/// The value of `check.allow-missing`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct AllowMissing {
    pub profiles: bool,
    pub shoots: bool,
    pub templates: bool,
}

impl Default for CheckPolicy {
    fn default() -> Self {
        let enforced = RiskKind::ALL.iter().filter(|kind| kind.fails_by_default());
        Self {
            fail_on: enforced.map(|kind| kind.code()).collect(),
            protect: ProtectedShoots::default(),
            deny_node_replacement: Vec::new(),
            forced_upgrade_days: 14,
            accept: Vec::new(),
            allow_missing: AllowMissing::default(),
            create_only: Vec::new(),
            promotion_order: Vec::new(),
        }
    }
}

/// A risk that is intended.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AcceptedRisk {
    /// One of [`RISK_NAMES`].
    pub risk: &'static str,
    /// The justification, which the report quotes.
    pub reason: String,
    /// Restricts the entry to one landscape.
    pub landscape: Option<String>,
    /// Restricts the entry to Shoots whose name or `namespace/name` matches a pattern.
    pub shoots: Option<Vec<glob::Pattern>>,
    /// Restricts the entry to the profile entries whose path matches a pattern, and to Shoots that are
    /// not in the input.
    pub entries: Option<Vec<glob::Pattern>>,
    /// The last day on which the entry applies.
    pub until: Option<Time>,
}

impl ConfigParser<'_, '_> {
    pub(super) fn policy(&mut self, map: NodeId, field: &str) -> CheckPolicy {
        let mut policy = CheckPolicy::default();
        for ConfigEntry { key, node, .. } in self.entries(map, field, &POLICY_KEYS) {
            let path = format!("{field}.{key}");
            match key {
                "fail-on" => {
                    policy.fail_on = self
                        .list_items(node, &path)
                        .into_iter()
                        .flat_map(|(item, path)| match self.tree.value(item) {
                            NodeValue::String(DEFAULT_RISKS) => CheckPolicy::default().fail_on,
                            _ => Vec::from_iter(self.risk(item, &path)),
                        })
                        .collect();
                }
                "deny-node-replacement" => {
                    policy.deny_node_replacement = match self.tree.value(node) {
                        NodeValue::Bool(true) => glob::Pattern::new("*").into_iter().collect(),
                        NodeValue::Bool(false) => Vec::new(),
                        NodeValue::Sequence => self.shoot_patterns(node, &path),
                        _ => {
                            let message = "expected true, false or a list of Shoot patterns";
                            self.problem(self.tree.span(node), &path, message);
                            Vec::new()
                        }
                    };
                }
                "protect" => policy.protect = self.protected_shoots(node, &path),
                "allow-missing" => policy.allow_missing = self.allow_missing(node, &path),
                "create-only" => policy.create_only = self.patterns(node, &path),
                "promotion-order" => {
                    policy.promotion_order = self.strings(node, &path, "landscape names");
                }
                "forced-upgrade-days" => {
                    let days =
                        self.parsed(node, &path, "a number of days", |text| text.parse().ok());
                    policy.forced_upgrade_days = days.unwrap_or(policy.forced_upgrade_days);
                }
                _ => {
                    policy.accept = self
                        .list_items(node, &path)
                        .into_iter()
                        .map(|(item, path)| self.accepted_risk(item, &path))
                        .collect();
                }
            }
        }
        policy
    }

    /// Without `landscapes`, the names come from `--rendered` or from discovery.
    pub(super) fn validate_promotion_order(&mut self, configuration: &Configuration) {
        let order = &configuration.policy.promotion_order;
        let landscapes = &configuration.landscapes;
        for (index, stage) in order.iter().enumerate() {
            let name = stage.as_str();
            let message = if order[..index].iter().any(|earlier| earlier.value == name) {
                format!("duplicate landscape `{name}`")
            } else if !landscapes.is_empty() && landscapes.iter().all(|known| known.name != name) {
                format!("unknown landscape `{name}`")
            } else if order.len() == 1 {
                "expected a list of at least two landscapes".to_owned()
            } else {
                continue;
            };
            self.problem(stage.span, "check.promotion-order", message);
        }
    }

    pub(super) fn validate_landscape_references(&mut self, configuration: &Configuration) {
        let landscapes = &configuration.landscapes;
        for name in std::mem::take(&mut self.landscape_references) {
            if !landscapes.is_empty() && landscapes.iter().all(|known| known.name != name.value) {
                let message = format!(
                    "the entry accepts nothing, because there is no landscape `{}`",
                    name.value
                );
                self.warn(name.span, "check.accept", message);
            }
        }
    }

    fn protected_shoots(&mut self, map: NodeId, field: &str) -> ProtectedShoots {
        let mut protected = ProtectedShoots::default();
        for ConfigEntry { key, node, .. } in
            self.entries(map, field, &["purposes", "shoots", "exposure"])
        {
            let path = format!("{field}.{key}");
            if key == "exposure" {
                match self.tree.value(node) {
                    NodeValue::Bool(value) => protected.exposure = value,
                    _ => self.problem(self.tree.span(node), &path, "expected true or false"),
                }
                continue;
            }
            if key == "shoots" {
                protected.shoots = self.shoot_patterns(node, &path);
                continue;
            }
            let expected = format!("one of {}", SHOOT_PURPOSES.join(", "));
            for (item, path) in self.list_items(node, &path) {
                protected.purposes.extend(self.parsed(item, &path, &expected, |text| {
                    SHOOT_PURPOSES.iter().copied().find(|name| *name == text)
                }));
            }
        }
        if protected.exposure && protected.purposes.is_empty() && protected.shoots.is_empty() {
            self.problem(self.tree.span(map), field, "`exposure` needs `purposes` or `shoots`");
        }
        protected
    }

    fn allow_missing(&mut self, node: NodeId, field: &str) -> AllowMissing {
        let mut allowed = AllowMissing::default();
        for part in self.strings(node, field, "`profiles`, `shoots` or `templates`") {
            match part.as_str() {
                "profiles" => allowed.profiles = true,
                "shoots" => allowed.shoots = true,
                "templates" => allowed.templates = true,
                other => {
                    let message =
                        format!("expected `profiles`, `shoots` or `templates`, found `{other}`");
                    self.problem(part.span, field, message);
                }
            }
        }
        allowed
    }

    fn accepted_risk(&mut self, item: NodeId, field: &str) -> AcceptedRisk {
        let mut accepted = AcceptedRisk::default();
        for ConfigEntry { key, node, .. } in self.entries(item, field, &ACCEPTANCE_KEYS) {
            let path = format!("{field}.{key}");
            match key {
                "risk" => accepted.risk = self.risk(node, &path).unwrap_or_default(),
                "reason" => {
                    accepted.reason = self.string(node, &path, "a reason").unwrap_or_default();
                }
                "landscape" => {
                    accepted.landscape = self.string(node, &path, "a landscape name");
                    let name = accepted.landscape.clone();
                    self.landscape_references
                        .extend(name.map(|name| Spanned::new(name, self.tree.span(node))));
                }
                "shoots" => accepted.shoots = Some(self.shoot_patterns(node, &path)),
                "entries" => accepted.entries = Some(self.entry_patterns(node, &path)),
                _ => {
                    accepted.until =
                        self.parsed(node, &path, "a date such as 2027-01-31", |text| {
                            Time::parse(&format!("{text}T00:00:00Z")).ok()
                        });
                }
            }
        }
        self.require(item, field, &["risk", "reason"]);
        if accepted.shoots.is_some() && accepted.entries.is_some() {
            self.problem(self.tree.span(item), field, "expected `shoots` or `entries`, found both");
        }
        accepted
    }

    fn entry_patterns(&mut self, list: NodeId, field: &str) -> Vec<glob::Pattern> {
        let expected = "a pattern such as aws/kubernetes/1.34.3";
        let patterns = self.list_items(list, field).into_iter().filter_map(|(item, path)| {
            self.parsed(item, &path, expected, |text| glob::Pattern::new(text).ok())
        });
        patterns.collect()
    }

    fn shoot_patterns(&mut self, list: NodeId, field: &str) -> Vec<glob::Pattern> {
        let patterns = self.list_items(list, field).into_iter().filter_map(|(item, path)| {
            let pattern = self.parsed(item, &path, "a pattern such as garden-shop/*", |text| {
                glob::Pattern::new(text).ok()
            })?;
            if let Some(mistake) = find_mistake(pattern.as_str()) {
                self.warn(self.tree.span(item), &path, format!("`{pattern}` {mistake}"));
            }
            Some(pattern)
        });
        patterns.collect()
    }

    fn risk(&mut self, node: NodeId, field: &str) -> Option<&'static str> {
        let expected = format!("one of {}", RISK_NAMES.join(", "));
        self.parsed(node, field, &expected, |text| {
            RISK_NAMES.iter().copied().find(|name| *name == text)
        })
    }

    fn parsed<T>(
        &mut self,
        node: NodeId,
        field: &str,
        expected: &str,
        parse: fn(&str) -> Option<T>,
    ) -> Option<T> {
        let text = self.string(node, field, expected)?;
        let value = parse(&text);
        if value.is_none() {
            self.problem(
                self.tree.span(node),
                field,
                format!("expected {expected}, found `{text}`"),
            );
        }
        value
    }
}
