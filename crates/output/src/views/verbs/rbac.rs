//! The RBAC objects that grant verbs: a Role and a RoleBinding for each namespace.

use std::collections::{BTreeMap, BTreeSet};
use std::io;

use cpcap_base::model::object::GROUP;
use cpcap_base::yaml;
use serde_json::{Value as Json, json};

use super::{RequiredVerbs, spelling_note};

const RBAC: &str = "rbac.authorization.k8s.io";
/// The placeholder for an unnamed subject.
const PLACEHOLDER: &str = "REPLACE-ME";

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RbacSubject {
    User(String),
    Group(String),
    ServiceAccount { namespace: String, name: String },
}

impl RbacSubject {
    fn json(&self) -> Json {
        match self {
            Self::User(name) => json!({ "apiGroup": RBAC, "kind": "User", "name": name }),
            Self::Group(name) => json!({ "apiGroup": RBAC, "kind": "Group", "name": name }),
            Self::ServiceAccount { namespace, name } => {
                json!({ "kind": "ServiceAccount", "name": name, "namespace": namespace })
            }
        }
    }
}

/// Returns the manifests as YAML, or an empty string if no verb is required.
///
/// # Errors
/// Fails only if serialization does.
pub fn rbac(
    requirements: &[RequiredVerbs<'_>],
    name: &str,
    subjects: &[&RbacSubject],
) -> io::Result<String> {
    let mut namespaces: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    for required in requirements.iter().filter(|required| !required.verbs.is_empty()) {
        namespaces
            .entry(*required.item.object.meta.namespace)
            .or_default()
            .extend(required.verbs.iter().map(|verb| verb.name));
    }
    let placeholder = RbacSubject::User(PLACEHOLDER.to_owned());
    let mut comments = Vec::new();
    if subjects.is_empty() {
        comments
            .push("Replace the subject REPLACE-ME, or pass --user, --group or --service-account.");
    }
    comments.extend(spelling_note(requirements));
    if namespaces.contains_key("") {
        comments.push(
            "Some objects have no namespace. Apply their Role and RoleBinding to the target \
             namespace with kubectl -n.",
        );
    }
    let subjects: Vec<Json> = if subjects.is_empty() {
        vec![placeholder.json()]
    } else {
        subjects.iter().map(|subject| subject.json()).collect()
    };
    let mut documents = Vec::new();
    for (namespace, verbs) in &namespaces {
        let metadata = if namespace.is_empty() {
            json!({ "name": name })
        } else {
            json!({ "name": name, "namespace": namespace })
        };
        let version = format!("{RBAC}/v1");
        documents.push(yaml::write(&json!({
            "apiVersion": version,
            "kind": "Role",
            "metadata": metadata,
            "rules": [{ "apiGroups": [GROUP], "resources": ["namespacedcloudprofiles"], "verbs": verbs }],
        }))?);
        documents.push(yaml::write(&json!({
            "apiVersion": version,
            "kind": "RoleBinding",
            "metadata": metadata,
            "roleRef": { "apiGroup": RBAC, "kind": "Role", "name": name },
            "subjects": subjects,
        }))?);
    }
    if documents.is_empty() {
        return Ok(String::new());
    }
    let head: String = comments.iter().map(|comment| format!("# {comment}\n")).collect();
    Ok(head + &documents.join("---\n"))
}
