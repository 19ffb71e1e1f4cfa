//! Rule selection and severity overrides. The last layer that mentions a rule wins.

use std::collections::{BTreeMap, BTreeSet};

use crate::finding::{Finding, Severity};
use crate::source::FileId;

/// The enabled rules and their severities.
#[derive(Clone, Debug, Default)]
pub struct RuleSelection {
    /// In increasing precedence: the configuration file, its overrides, then flags.
    pub layers: Vec<SelectionLayer>,
}

/// One source of rule settings. Selectors are rule names, group names or `all`.
#[derive(Clone, Debug, Default)]
pub struct SelectionLayer {
    /// The files that the layer applies to, or `None` for all.
    pub files: Option<BTreeSet<FileId>>,
    /// If not empty, only these rules are enabled.
    pub select: Vec<String>,
    /// Rules that the layer switches off.
    pub ignore: Vec<String>,
    /// Severity overrides.
    pub severities: BTreeMap<String, Severity>,
}

impl RuleSelection {
    /// Whether findings of a rule are shown in a file.
    #[must_use]
    pub fn shows(&self, rule: &str, file: FileId) -> bool {
        self.for_files(file, &[]).find_map(|layer| layer.enables(&[rule])).unwrap_or(true)
    }

    /// Whether the rule was selected by name or group, rather than by `all`.
    #[must_use]
    pub fn selects(&self, rule: &str, file: FileId) -> bool {
        is_selected_by_name(self.for_files(file, &[]), &[rule])
    }

    /// The severity that a rule's findings get in a file, where the user changed it.
    #[must_use]
    pub fn severity(&self, rule: &str, file: FileId) -> Option<Severity> {
        self.for_files(file, &[]).find_map(|layer| layer.severity(&[rule]))
    }

    /// Like [`Self::shows`]. A setting for a finding's former or more general rule covers it too.
    pub fn shows_finding(&self, finding: &Finding) -> bool {
        let names = self.list_names(finding, SelectionLayer::switches);
        self.for_finding(finding).find_map(|layer| layer.enables(&names)).unwrap_or(true)
    }

    pub fn selects_finding(&self, finding: &Finding) -> bool {
        let names = self.list_names(finding, SelectionLayer::switches);
        is_selected_by_name(self.for_finding(finding), &names)
    }

    /// Whether a setting gives any rule the severity `error`.
    pub fn has_raised_errors(&self) -> bool {
        let mut severities = self.layers.iter().flat_map(|layer| layer.severities.values());
        severities.any(|severity| *severity == Severity::Error)
    }

    pub fn finding_severity(&self, finding: &Finding) -> Option<Severity> {
        let names = self.list_names(finding, |layer, rule| layer.severities.contains_key(rule));
        self.for_finding(finding).find_map(|layer| layer.severity(&names))
    }

    /// Whether an override for one of `files` has a setting for the rule of a finding.
    pub fn has_override(&self, finding: &Finding, files: &[FileId]) -> bool {
        let names = finding.list_rule_names();
        self.layers.iter().any(|layer| {
            layer.files.as_ref().is_some_and(|own| files.iter().any(|file| own.contains(file)))
                && (layer.enables(&names).is_some() || layer.severity(&names).is_some())
        })
    }

    /// The rules under which a finding is known. Only its own counts once a layer names that.
    fn list_names(
        &self,
        finding: &Finding,
        names_rule: fn(&SelectionLayer, &str) -> bool,
    ) -> [&'static str; 3] {
        if self.for_finding(finding).any(|layer| names_rule(layer, finding.rule)) {
            [finding.rule; 3]
        } else {
            finding.list_rule_names()
        }
    }

    fn for_finding<'a>(&'a self, finding: &'a Finding) -> impl Iterator<Item = &'a SelectionLayer> {
        self.for_files(finding.place.file, &finding.origin_files)
    }

    /// Lists the layers for a file or one of its `origins`, in decreasing precedence.
    fn for_files<'a>(
        &'a self,
        file: FileId,
        origins: &'a [FileId],
    ) -> impl Iterator<Item = &'a SelectionLayer> {
        self.layers.iter().rev().filter(move |layer| {
            layer.files.as_ref().is_none_or(|files| {
                files.contains(&file) || origins.iter().any(|origin| files.contains(origin))
            })
        })
    }
}

fn is_selected_by_name<'a>(
    mut layers: impl Iterator<Item = &'a SelectionLayer>,
    names: &[&str],
) -> bool {
    let deciding = layers.find(|layer| layer.enables(names).is_some());
    deciding.is_some_and(|layer| {
        layer.select.iter().any(|selector| match_names(selector, names) > Some(1))
    })
}

impl SelectionLayer {
    /// Whether `select` or `ignore` has the name of a rule.
    fn switches(&self, rule: &str) -> bool {
        self.select.iter().chain(&self.ignore).any(|selector| selector == rule)
    }

    /// Whether the layer enables a rule, or `None` if it does not mention it. The more specific
    /// selector wins, so `--select lifecycle --ignore all` enables the lifecycle rules.
    fn enables(&self, names: &[&str]) -> Option<bool> {
        let specificity = |selectors: &[String]| {
            selectors.iter().filter_map(|selector| match_names(selector, names)).max()
        };
        match (specificity(&self.select), specificity(&self.ignore)) {
            (None, None) if self.select.is_empty() => None,
            (None, _) => Some(false),
            (Some(_), None) => Some(true),
            (Some(selected), Some(ignored)) => Some(selected > ignored),
        }
    }

    /// The severity from the most specific matching selector.
    fn severity(&self, names: &[&str]) -> Option<Severity> {
        let best = self
            .severities
            .iter()
            .filter_map(|(selector, severity)| Some((match_names(selector, names)?, *severity)));
        best.max_by_key(|(specificity, _)| *specificity).map(|(_, severity)| severity)
    }
}

/// How specifically a selector matches a rule: 3 by name, 2 by group, 1 for `all`.
#[must_use]
pub fn selector_specificity(selector: &str, rule: &str) -> Option<u8> {
    if selector == rule {
        Some(3)
    } else if rule.split_once('/').is_some_and(|(group, _)| group == selector) {
        Some(2)
    } else {
        (selector == "all").then_some(1)
    }
}

fn match_names(selector: &str, names: &[&str]) -> Option<u8> {
    names.iter().filter_map(|name| selector_specificity(selector, name)).max()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn layer(select: &[&str], ignore: &[&str]) -> SelectionLayer {
        let owned = |texts: &[&str]| texts.iter().map(|text| (*text).to_owned()).collect();
        SelectionLayer { select: owned(select), ignore: owned(ignore), ..SelectionLayer::default() }
    }

    #[test]
    fn the_more_exact_selector_wins() {
        let shows = |select: &[&str], ignore: &[&str], rule| {
            RuleSelection { layers: vec![layer(select, ignore)] }.shows(rule, FileId(0))
        };
        assert!(shows(&[], &[], "a/b"));
        assert!(!shows(&["x"], &[], "a/b"));
        assert!(shows(&["a/b"], &["a"], "a/b"));
        assert!(!shows(&["a"], &["a/b"], "a/b"));
        assert!(!shows(&["a/b"], &["a/b"], "a/b"));
        assert!(!shows(&[], &["a"], "a/b"));
    }

    #[test]
    fn the_last_layer_that_speaks_of_a_rule_decides() {
        let file = SelectionLayer {
            severities: BTreeMap::from([("a/b".to_owned(), Severity::Note)]),
            ..layer(&[], &["a"])
        };
        let some =
            SelectionLayer { files: Some(BTreeSet::from([FileId(1)])), ..layer(&["a/b"], &[]) };
        let flags = SelectionLayer {
            severities: BTreeMap::from([("all".to_owned(), Severity::Error)]),
            ..layer(&[], &["c"])
        };
        let choice = RuleSelection { layers: vec![file, some, flags] };
        assert!(!choice.shows("a/b", FileId(0)));
        assert!(choice.shows("a/b", FileId(1)));
        assert!(!choice.shows("d/e", FileId(1)), "a selection speaks of every rule");
        assert!(choice.shows("d/e", FileId(0)));
        assert!(!choice.shows("c/x", FileId(0)));
        assert_eq!(choice.severity("a/b", FileId(0)), Some(Severity::Error));
        assert!(choice.selects("a/b", FileId(1)));
        assert!(!choice.selects("a/b", FileId(0)), "what is ignored is not selected");
        assert!(!choice.selects("d/e", FileId(0)), "what is shown need not be selected");
    }
}
