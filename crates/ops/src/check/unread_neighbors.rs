//! Finds the changed files that no landscape includes, although a Shoot may depend on them.

use cpcap_analysis::neighbors::Neighbors;
use cpcap_analysis::neighbors::references::{ReferenceTarget, ShootReference, may_be_deployed_as};
use cpcap_base::finding::{Finding, Origin, Severity};
use cpcap_base::revisions::Revisions;

/// One revision of an [`UnreadFile`]. It is empty if the file does not exist.
pub struct UnreadContent {
    /// Empty unless the file is YAML or JSON.
    pub text: String,
    /// Each `apiVersion` and `kind` in the text with its value, at any depth.
    pub types: Vec<(&'static str, String)>,
    /// The kind and name of each object that the file defines, or whose data it supplies.
    pub objects: Vec<(&'static str, String)>,
}

impl UnreadContent {
    fn has_type(&self, key: &str, start: &str) -> bool {
        self.types.iter().any(|(name, value)| *name == key && value.starts_with(start))
    }

    fn has_marker(&self, reference: ShootReference) -> bool {
        reference.marker.is_some_and(|(key, start)| self.has_type(key, start))
    }

    fn has_any_marker(&self) -> bool {
        ShootReference::ALL.iter().any(|reference| self.has_marker(*reference))
    }

    fn may_define(&self, target: ReferenceTarget<'_>) -> bool {
        // The name of a generated ConfigMap is in another file.
        let is_manifest = || self.has_type("kind", target.kind);
        self.objects
            .iter()
            .any(|(kind, name)| *kind == target.kind && may_be_deployed_as(name, target.name))
            || self.has_marker(target.reference)
                && (!is_manifest() || self.text.contains(target.name))
    }
}

/// A changed file that is not part of the input, and looks like something that Shoots refer to.
pub struct UnreadFile {
    pub name: String,
    contents: Revisions<UnreadContent>,
}

impl UnreadFile {
    /// Returns `None` for any other file.
    pub fn new(name: &str, contents: Revisions<UnreadContent>) -> Option<Self> {
        let is_candidate =
            contents.iter().any(|content| !content.objects.is_empty() || content.has_any_marker());
        is_candidate.then(|| Self { name: name.to_owned(), contents })
    }

    /// Whether it has an object that Gardener validates, such as a binding or an audit policy.
    pub(super) fn is_validated_by_gardener(&self) -> bool {
        self.contents.new.has_any_marker()
    }

    /// Whether the new revision of the file may define `target`.
    pub(super) fn may_define(&self, target: ReferenceTarget<'_>) -> bool {
        self.contents.new.may_define(target)
    }

    /// Returns a finding if a Shoot refers to an object that only this file defines, or did define.
    pub(super) fn find_user(&self, neighbors: &Neighbors<'_>) -> Option<Finding> {
        let mut targets = neighbors.shoots().flat_map(|shoot| neighbors.list_dependencies(shoot));
        let target = targets.find(|target| {
            // The removal of an object that the base has loaded is reported on its own.
            let was_loaded =
                || neighbors.base.iter().any(|base| !base.candidates(*target).is_empty());
            (self.may_define(*target) || self.contents.old.may_define(*target) && !was_loaded())
                && neighbors.manifests.candidates(*target).is_empty()
        })?;
        let message = format!(
            "{} may be the {} of this {}, but is not part of its landscape, and was not checked",
            self.name, target.reference.role, target.owner.kind
        );
        let help = "add its chart or kustomization to the `sources` of the landscape in \
                    .cpcap.yaml, or add the file to `exclude`";
        let place = target.owner.place(target.span);
        Some(Finding {
            subject: target.owner.subject(),
            help: Some(help.to_owned()),
            ..Finding::without_rule(
                "check/unknown",
                Severity::Warning,
                Origin::Change,
                place,
                message,
            )
        })
    }
}
