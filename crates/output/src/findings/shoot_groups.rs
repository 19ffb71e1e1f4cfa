//! Implements `--summary`: merges findings that differ only in their Shoot and worker pool names.

use std::borrow::Cow;
use std::collections::{BTreeSet, HashMap};

use cpcap_analysis::messages;
use cpcap_base::finding::{Finding, Severity};
use cpcap_base::model::object::{ObjectKind, qualified_name};
use cpcap_base::source::Sources;

/// A group of findings that differ only in their Shoot and worker pool names.
#[derive(Debug)]
pub(super) struct ShootFindingGroup<'a> {
    pub first: &'a Finding,
    /// The index of `first` among all findings.
    pub index: usize,
    /// The message, with Shoot and worker pool names replaced by `…`.
    pub message: Cow<'a, str>,
    pub count: usize,
    /// The namespaces and names of the affected Shoots.
    shoots: BTreeSet<(Option<&'a str>, Option<&'a str>)>,
}

impl ShootFindingGroup<'_> {
    /// Returns the number of affected Shoots, which is zero for other kinds of object.
    pub(crate) fn shoots(&self) -> usize {
        self.shoots.len()
    }

    /// `12 findings in 7 Shoots`. Shoots in an export are named, since no file name identifies them.
    pub(crate) fn describe_counts(&self, sources: &Sources) -> String {
        let counts = format!(
            "{} in {}",
            messages::pluralize(self.count, "finding"),
            messages::pluralize(self.shoots(), "Shoot")
        );
        if !self.first.is_in_export(sources) {
            return counts;
        }
        let names = self.shoots.iter().map(|(namespace, name)| {
            qualified_name(namespace.unwrap_or_default(), name.unwrap_or_default())
        });
        format!("{counts}: {}", messages::join_truncated(names.collect::<Vec<_>>(), 3, 4))
    }
}

/// Groups findings at the position of their first occurrence.
pub(super) fn group_across_shoots<'a>(
    findings: impl IntoIterator<Item = &'a Finding>,
) -> Vec<ShootFindingGroup<'a>> {
    let mut groups: Vec<ShootFindingGroup<'_>> = Vec::new();
    let mut indexes: HashMap<(&str, Severity, Cow<'_, str>), usize> = HashMap::new();
    for (position, finding) in findings.into_iter().enumerate() {
        let new_group = |message| ShootFindingGroup {
            first: finding,
            index: position,
            message,
            count: 1,
            shoots: BTreeSet::new(),
        };
        let subject = &finding.subject;
        if subject.kind() != ObjectKind::Shoot.as_str() {
            groups.push(new_group(finding.display_message()));
            continue;
        }
        let message = finding.marked(mask_names(&finding.message));
        let key = (finding.rule, finding.severity, message.clone());
        let index = *indexes.entry(key).or_insert(groups.len());
        match groups.get_mut(index) {
            Some(group) => group.count += 1,
            None => groups.push(new_group(message)),
        }
        let name = (subject.namespace.as_deref(), subject.name.as_deref());
        groups[index].shoots.insert(name);
    }
    groups
}

/// Replaces Shoot and worker pool names with `…`.
fn mask_names(message: &str) -> Cow<'_, str> {
    const BEFORE: [&str; 2] = ["pool `", "Shoot `"];
    let mut out = String::new();
    let mut rest = message;
    while let Some((offset, before)) =
        BEFORE.iter().filter_map(|before| Some((rest.find(before)?, before))).min()
    {
        let name = offset + before.len();
        let Some(length) = rest[name..].find('`') else {
            break;
        };
        out.push_str(&rest[..name]);
        out.push('…');
        rest = &rest[name + length..];
    }
    if out.is_empty() { Cow::Borrowed(message) } else { Cow::Owned(out + rest) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_names_of_pools_and_shoots_go() {
        assert_eq!(
            mask_names("pool `a` cannot use `b`, pool `c d` can"),
            "pool `…` cannot use `b`, pool `…` can"
        );
        assert_eq!(mask_names("Shoot `garden-x/a` and `x`"), "Shoot `…` and `x`");
        assert_eq!(mask_names("no names, pool `"), "no names, pool `");
    }
}
