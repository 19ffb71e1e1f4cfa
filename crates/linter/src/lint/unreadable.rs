//! Drops findings that depend on unreadable values.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::landscape::rejected_fields::RejectedFields;
use cpcap_analysis::landscape::unreadable_fields::UnreadableFields;
use cpcap_analysis::uses::required_fields::unreadable_reference;
use cpcap_base::finding::{Finding, Origin};
use cpcap_base::model::object::ObjectKind;
use cpcap_base::model::path::FieldPath;
use cpcap_gardener::hardware::Size;

use super::relative_path;
use crate::rules::{self, Evidence, Rule, RuleScope};

/// The unreadable fields of an object, its parent and its stored revision.
#[derive(Clone, Copy)]
pub(super) struct UnreadableParts<'a> {
    pub own: &'a UnreadableFields,
    /// Set if the object has a parent.
    pub parent: Option<&'a UnreadableFields>,
    /// Set if the object is validated as an update.
    pub stored: Option<&'a UnreadableFields>,
    /// The fields that strict decoding already reports.
    pub rejected: &'a RejectedFields,
    pub item: &'a DecodedObject<'a>,
}

/// Whether a finding holds for every value of its field. Shoot validation skips the checks of these
/// rules that read an unknown value.
pub(super) fn is_about_presence(finding: &Finding, item: &DecodedObject<'_>) -> bool {
    if item.unread.is_empty() || !item.document.readable() {
        return false;
    }
    match rules::find(finding.rule).map(|spec| spec.evidence) {
        Some(Evidence::Presence) => true,
        Some(Evidence::PresenceInVersion) => !item.unread.hides(&"spec.kubernetes.version".into()),
        _ => false,
    }
}

impl UnreadableParts<'_> {
    pub(super) fn is_empty(self) -> bool {
        [Some(self.own), self.parent, self.stored]
            .into_iter()
            .flatten()
            .all(UnreadableFields::is_empty)
    }

    /// Drops the findings that an unreadable value could invalidate.
    pub(super) fn retain_certain(self, findings: &mut Vec<Finding>) {
        if !self.is_empty() {
            findings.retain(|finding| finding.origin == Origin::Decode || self.is_certain(finding));
        }
    }

    /// Whether a rule matches entries by name, against a parent, the stored object or each other.
    fn depends_on_names(self, rule: &Rule) -> bool {
        match self.item.object.kind {
            ObjectKind::NamespacedCloudProfile => true,
            // Flavors may be derived from the `providerConfig` entry with the same name.
            ObjectKind::CloudProfile => {
                rule.scope == RuleScope::Whole
                    || rule.needs_stored()
                    || matches!(rule.group(), "capability" | "provider")
            }
            ObjectKind::Shoot => self.stored.is_some(),
        }
    }

    fn is_certain(self, finding: &Finding) -> bool {
        let Some(rule) = rules::find(finding.rule) else {
            return true;
        };
        let evidence = rule.evidence;
        if is_about_presence(finding, self.item) {
            return true;
        }
        let path = relative_path(&finding.field, self.item);
        if evidence == Evidence::ProfileReference && self.item.document.readable() {
            return unreadable_reference(self.item).is_none();
        }
        // The versions of the control plane are compared without the profile and the pools.
        if evidence == Evidence::KubernetesVersions && path == "spec.kubernetes.version" {
            let mut revisions = [Some(self.own), self.stored].into_iter().flatten();
            return !revisions.any(|unread| unread.covers(&path));
        }
        if evidence == Evidence::NewPool && self.stored.is_some_and(UnreadableFields::hides_pools) {
            return false;
        }
        // Map a path in the merged result back to the specs that it comes from.
        let path = match path.after(["status", "cloudProfileSpec"]) {
            Some(below) => FieldPath::ROOT.field("spec").join(&FieldPath::of(below)),
            None => path,
        };
        if self.own.hides(&path)
            || self.depends_on_names(rule) && self.own.hides_name_of(&path)
            || finding.needs.iter().any(|needed| self.own.hides(&relative_path(needed, self.item)))
            || self.hides_compared_field(rule, &path)
        {
            return false;
        }
        // Shoot validation tracks its own inputs, and marks its findings as needing only their field.
        let is_tracked = self.item.object.kind == ObjectKind::Shoot
            && finding.needs == std::slice::from_ref(&finding.field);
        rule.scope == RuleScope::Part || is_tracked || !self.hides_dependencies(rule, &path)
    }

    /// Whether the field that a rule compares with the stored object is unreadable.
    fn hides_compared_field(self, rule: &Rule, path: &FieldPath) -> bool {
        // Extensions compare the whole `providerConfig` and report their own field paths.
        let compared = match rule.group() {
            "provider" => FieldPath::from("spec.providerConfig"),
            _ if rule.needs_stored() => path.clone(),
            _ => return false,
        };
        let is_hidden =
            |unread: &UnreadableFields| unread.is_incomplete() || unread.hides(&compared);
        rule.needs_stored() && is_hidden(self.own) || self.stored.is_some_and(is_hidden)
    }

    /// Whether another field that a rule reads for its finding at `path` is unreadable.
    fn hides_dependencies(self, rule: &Rule, path: &FieldPath) -> bool {
        let is_hidden = |unread: &UnreadableFields| {
            unread.hides_any(rule.reads.paths(path))
                && !unread.hides_only(|field| is_ignored_size(rule, field))
        };
        is_hidden(self.own)
            || self.parent.is_some_and(is_hidden)
            || self.stored.is_some_and(|stored| match self.item.object.kind {
                ObjectKind::CloudProfile => is_hidden(stored),
                ObjectKind::NamespacedCloudProfile => !stored.is_settled(),
                // Pools are compared by their names.
                ObjectKind::Shoot => is_hidden(stored) || stored.hides_pools(),
            })
    }
}

/// Whether `path` is a size of a machine type that the rule does not read.
fn is_ignored_size(rule: &Rule, path: &FieldPath) -> bool {
    let Some([_, field]) = path.after(["spec", "machineTypes"]) else {
        return false;
    };
    Size::ALL.iter().any(|size| field.name() == Some(size.field()) && !rule.sizes.contains(size))
}
