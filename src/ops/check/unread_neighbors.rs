//! Finds the changed files that no landscape includes, although a Shoot may depend on them. A chart
//! or kustomization is rendered only if it has a profile or a Shoot.

use crate::analysis::neighbors::Neighbors;
use crate::analysis::neighbors::object::{InputObject, literal};
use crate::analysis::neighbors::references::ShootReference;
use crate::base::finding::{Finding, Origin, Severity};

/// A changed file that is not part of the input, and looks like something that Shoots refer to.
pub(crate) struct UnreadFile {
    pub name: String,
    text: String,
}

impl UnreadFile {
    /// Returns `None` for any other file.
    pub(crate) fn new(name: &str, text: String) -> Option<Self> {
        let file = Self { name: name.to_owned(), text };
        ShootReference::ALL.into_iter().any(|reference| file.has_kind(reference)).then_some(file)
    }

    fn has_kind(&self, reference: ShootReference) -> bool {
        self.text.contains(match reference {
            ShootReference::CredentialsBinding => "kind: CredentialsBinding",
            ShootReference::SecretBinding => "kind: SecretBinding",
            ShootReference::AuditPolicy => "apiVersion: audit.k8s.io/",
            ShootReference::Authentication => "kind: AuthenticationConfiguration",
        })
    }

    /// Whether the file may define the object that a Shoot refers to.
    pub(super) fn may_define(&self, shoot: InputObject<'_>, reference: ShootReference) -> bool {
        let Some(name) = literal(shoot.get(reference.path())) else {
            return false;
        };
        // The name of a generated ConfigMap is in another file.
        let is_manifest = self.text.contains(&format!("kind: {}", reference.kind()));
        self.has_kind(reference) && (!is_manifest || self.text.contains(name))
    }

    /// Returns a finding if a Shoot refers to an object that only this file may define.
    pub(super) fn find_user(&self, neighbors: &Neighbors<'_>) -> Option<Finding> {
        let mut references =
            ShootReference::ALL.into_iter().filter(|reference| self.has_kind(*reference));
        let (shoot, reference) = references.find_map(|reference| {
            let shoot = neighbors.shoots().find(|shoot| {
                neighbors.manifests.candidates(*shoot, reference).is_empty()
                    && self.may_define(*shoot, reference)
            })?;
            Some((shoot, reference))
        })?;
        let message = format!(
            "{} may be the {} of this Shoot, but is not part of its landscape, and was not checked",
            self.name,
            reference.role()
        );
        let help = "add its chart or kustomization to the `sources` of the landscape in \
                    .cpcap.yaml, or add the file to `exclude`";
        let place = shoot.place(shoot.get(reference.path()).span());
        Some(Finding {
            subject: shoot.subject(),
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
