//! The `check` section: which risks fail `cpcap check`.

use crate::config::file::Configuration;
use crate::config::file::read::ConfigParser;
use crate::config::file::schema::{
    DEFAULT_RISKS, FailingRiskSchema, MissingHalfSchema, PurposeSchema, RiskSchema,
    ShootSelectionSchema, Texts,
};
use crate::config::file::section::{Section, SectionSchema, Setting};
use crate::config::risk::{RISK_NAMES, RiskKind};
use crate::config::shoot_pattern::find_mistake;
use crate::model::cursor::Spanned;
use crate::model::shoot::SHOOT_PURPOSES;
use crate::model::time::Time;
use crate::yaml::{NodeId, NodeValue};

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

pub const ACCEPT: Setting<CheckPolicy> = Setting::optional::<Vec<SectionSchema<AcceptedRisk>>>(
    "accept",
    "Intended risks.",
    |parser, node, field, policy| policy.accept = parser.accepted_risks(node, field),
);
pub const ALLOW_MISSING: Setting<CheckPolicy> = Setting::optional::<Vec<MissingHalfSchema>>(
    "allow-missing",
    "Passes a change although these objects are not in the input, and lists what was \
             not checked.",
    |parser, node, field, policy| policy.allow_missing = parser.allow_missing(node, field),
);
pub const CREATE_ONLY: Setting<CheckPolicy> = Setting::optional::<Texts>(
    "create-only",
    "Files whose Shoots are created anew and never updated, in `.gitignore` syntax.",
    |parser, node, field, policy| policy.create_only = parser.patterns(node, field),
);

impl Section for CheckPolicy {
    const NAME: &str = "Policy";
    const DESCRIPTION: &str = "Decides which risks to existing Shoots fail `cpcap check`.";
    const PREFIX: &str = "check.";
    const SETTINGS: &[Setting<Self>] = &[
        Setting::optional::<Vec<FailingRiskSchema>>(
            "fail-on",
            "The risks that fail the check. Default: all but `unbootable`, and those that need \
             `protect` or `deny-node-replacement`. To add to those, list `default`.",
            |parser, node, field, policy| policy.fail_on = parser.failing_risks(node, field),
        ),
        Setting::optional::<u16>(
            "forced-upgrade-days",
            "A newly forced upgrade fails if it is due within this number of days. Default: 14.",
            |parser, node, field, policy| {
                let days = parser.parsed(node, field, "a number of days", |text| text.parse().ok());
                policy.forced_upgrade_days = days.unwrap_or(policy.forced_upgrade_days);
            },
        ),
        Setting::optional::<ShootSelectionSchema>(
            "deny-node-replacement",
            "Whether every node replacement fails as the risk `nodesReplaced`, and every \
             removal of a pool as `poolRemoved`. Default: false.",
            |parser, node, field, policy| {
                policy.deny_node_replacement = parser.shoot_selection(node, field);
            },
        ),
        Setting::optional::<SectionSchema<ProtectedShoots>>(
            "protect",
            "The Shoots in which removals, hibernation and other risks that pass by default need approval. Default: \
             none.",
            |parser, node, field, policy| policy.protect = parser.protected_shoots(node, field),
        ),
        ACCEPT,
        ALLOW_MISSING,
        CREATE_ONLY,
        Setting::optional::<Vec<String>>(
            "promotion-order",
            "Landscapes in the order in which a version becomes supported, such as `[dev, \
             canary, live]`. Skipping one is the risk `stageSkipped`.",
            |parser, node, field, policy| {
                policy.promotion_order = parser.strings(node, field, "landscape names");
            },
        ),
    ];
}

impl Section for ProtectedShoots {
    const NAME: &str = "ProtectedShoots";
    const DESCRIPTION: &str = "Selects the Shoots that match either list.";
    const PREFIX: &str = "check.protect.";
    const SETTINGS: &[Setting<Self>] = &[
        Setting::optional::<Vec<PurposeSchema>>(
            "purposes",
            "Values of `spec.purpose`, in either revision or in the live Shoot.",
            |parser, node, field, protected| protected.purposes = parser.purposes(node, field),
        ),
        Setting::optional::<Vec<String>>(
            "shoots",
            "Globs for the name or `namespace/name`.",
            |parser, node, field, protected| protected.shoots = parser.shoot_patterns(node, field),
        ),
        Setting::optional::<bool>(
            "exposure",
            "Whether `accessOpened` and `audienceChanged` are risks for these Shoots. The \
             default is false.",
            |parser, node, field, protected| match parser.tree.value(node) {
                NodeValue::Bool(value) => protected.exposure = value,
                _ => parser.problem(parser.tree.span(node), field, "expected true or false"),
            },
        ),
    ];
}

impl Section for AcceptedRisk {
    const NAME: &str = "AcceptedRisk";
    const DESCRIPTION: &str = "A risk that is intended.";
    const PREFIX: &str = "check.accept[].";
    const SETTINGS: &[Setting<Self>] = &[
        Setting::required::<RiskSchema>(
            "risk",
            "The risk to accept.",
            |parser, node, field, accepted| {
                accepted.risk = parser.risk(node, field).unwrap_or_default();
            },
        ),
        Setting::required::<String>(
            "reason",
            "The justification, which the report quotes.",
            |parser, node, field, accepted| {
                accepted.reason = parser.string(node, field, "a reason").unwrap_or_default();
            },
        ),
        Setting::optional::<String>(
            "landscape",
            "Restricts the entry to one landscape.",
            |parser, node, field, accepted| {
                accepted.landscape = parser.landscape_reference(node, field);
            },
        ),
        Setting::optional::<Vec<String>>(
            "shoots",
            "Restricts the entry to Shoots whose name or `namespace/name` matches a glob.",
            |parser, node, field, accepted| {
                accepted.shoots = Some(parser.shoot_patterns(node, field));
            },
        ),
        Setting::optional::<Vec<String>>(
            "entries",
            "Restricts the entry to profile entries whose Shoots are not in the input. Each \
             item is a glob for a path such as `aws/kubernetes/1.34.3`.",
            |parser, node, field, accepted| {
                accepted.entries = Some(parser.entry_patterns(node, field));
            },
        ),
        Setting::optional::<String>(
            "until",
            "The last day on which the entry applies.",
            |parser, node, field, accepted| accepted.until = parser.date(node, field),
        ),
    ];
}

impl ConfigParser<'_, '_> {
    fn failing_risks(&mut self, list: NodeId, field: &str) -> Vec<&'static str> {
        let mut risks = Vec::new();
        for (item, path) in self.list_items(list, field) {
            match self.tree.value(item) {
                NodeValue::String(DEFAULT_RISKS) => risks.extend(CheckPolicy::default().fail_on),
                _ => risks.extend(self.risk(item, &path)),
            }
        }
        risks
    }

    fn shoot_selection(&mut self, node: NodeId, field: &str) -> Vec<glob::Pattern> {
        match self.tree.value(node) {
            NodeValue::Bool(true) => glob::Pattern::new("*").into_iter().collect(),
            NodeValue::Bool(false) => Vec::new(),
            NodeValue::Sequence => self.shoot_patterns(node, field),
            _ => {
                let message = "expected true, false or a list of Shoot patterns";
                self.problem(self.tree.span(node), field, message);
                Vec::new()
            }
        }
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
        let protected: ProtectedShoots = self.section(map, field);
        if protected.exposure && protected.purposes.is_empty() && protected.shoots.is_empty() {
            self.problem(self.tree.span(map), field, "`exposure` needs `purposes` or `shoots`");
        }
        protected
    }

    fn purposes(&mut self, list: NodeId, field: &str) -> Vec<&'static str> {
        let expected = format!("one of {}", SHOOT_PURPOSES.join(", "));
        let parse = |text: &str| SHOOT_PURPOSES.iter().copied().find(|name| *name == text);
        let items = self.list_items(list, field).into_iter();
        items.filter_map(|(item, path)| self.parsed(item, &path, &expected, parse)).collect()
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

    fn accepted_risks(&mut self, list: NodeId, field: &str) -> Vec<AcceptedRisk> {
        let mut risks = Vec::new();
        for (item, path) in self.list_items(list, field) {
            let accepted: AcceptedRisk = self.section(item, &path);
            if accepted.shoots.is_some() && accepted.entries.is_some() {
                let message = "expected `shoots` or `entries`, found both";
                self.problem(self.tree.span(item), &path, message);
            }
            risks.push(accepted);
        }
        risks
    }

    fn landscape_reference(&mut self, node: NodeId, field: &str) -> Option<String> {
        let name = self.string(node, field, "a landscape name")?;
        self.landscape_references.push(Spanned::new(name.clone(), self.tree.span(node)));
        Some(name)
    }

    fn date(&mut self, node: NodeId, field: &str) -> Option<Time> {
        self.parsed(node, field, "a date such as 2027-01-31", |text| {
            Time::parse(&format!("{text}T00:00:00Z")).ok()
        })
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
