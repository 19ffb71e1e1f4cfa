//! Suggestions for misspelled rule names in flags, configuration and suppressions.

use cpcap_base::model::spelling::near;

use crate::rules::{self, Rule};

/// Suggests rules with this name in any group, or else the most similar rule or group name.
#[must_use]
pub fn did_you_mean<'a>(text: &str, names: impl Iterator<Item = &'a str>) -> Option<String> {
    let bare = |rule: &Rule| rule.name.split_once('/').map(|(_, name)| name);
    let exact_matches: Vec<String> = rules::all()
        .filter(|rule| bare(rule) == Some(text))
        .map(|rule| format!("`{}`", rule.name))
        .collect();
    if !exact_matches.is_empty() {
        return Some(format!("did you mean {}?", exact_matches.join(" or ")));
    }
    let near_in_any_group = || {
        let name = near(text, rules::all().filter_map(bare))?;
        rules::all().find(|rule| bare(rule) == Some(name)).map(|rule| rule.name)
    };
    near(text, names).or_else(near_in_any_group).map(|name| format!("did you mean `{name}`?"))
}

/// All valid rule selectors: rule names, group names and `all`.
pub fn selectors() -> impl Iterator<Item = &'static str> {
    rules::all().flat_map(|rule| [rule.name, rule.group()]).chain(["all"])
}

#[cfg(test)]
mod tests {
    use super::{did_you_mean, selectors};

    #[test]
    #[ignore = "slow sweep"]
    fn suggests_rules_from_any_group() {
        let suggest = |text: &str| did_you_mean(text, selectors()).unwrap_or_default();
        for rule in crate::rules::all() {
            let wrong = rule.name.replacen('-', "", 1) + "x";
            assert_eq!(suggest(&wrong), format!("did you mean `{}`?", rule.name), "{wrong}");
        }
        assert_eq!(suggest("lifecyle"), "did you mean `lifecycle`?");
        assert_eq!(suggest("al"), "did you mean `all`?");
        assert_eq!(
            suggest("no-artifact"),
            "did you mean `shoot/no-artifact` or `provider/no-artifact`?"
        );
        assert_eq!(suggest("something"), "");
    }
}
