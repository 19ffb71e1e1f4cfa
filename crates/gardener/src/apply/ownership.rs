//! Reads from `managedFields` whether the deployer or somebody else wrote a stored field.

use cpcap_base::model::cursor::Cursor;
use serde_json::Value as Json;

/// The annotation in which client-side apply records the manifest.
pub const LAST_APPLIED: &str = "kubectl.kubernetes.io/last-applied-configuration";
/// Every complete manifest sets one of these, and a controller that adds entries sets none.
pub(super) const IDENTIFYING_FIELDS: [&str; 3] = ["f:type", "f:parent", "f:region"];
/// The deployers that patch an object instead of using server-side apply.
pub(super) const PATCHING_DEPLOYERS: [&str; 5] = [
    "argocd-application-controller",
    "argocd-controller",
    "helm",
    "helm-controller",
    "kubectl-client-side-apply",
];

/// Whether a stored Shoot shows that a deployer, and not maintenance, gave a pool its image version.
pub fn was_image_deployed(stored: Cursor<'_>, pool: &str, version: &str) -> bool {
    let annotation = stored.field("metadata").field("annotations").field(LAST_APPLIED);
    let applied: Json = serde_json::from_str(*annotation.string()).unwrap_or_default();
    let mut workers = applied["spec"]["provider"]["workers"].as_array().into_iter().flatten();
    let owners =
        FieldOwners::for_spec(stored).field("provider").field("workers").entry("name", pool);
    workers.any(|worker| worker["name"] == pool && worker["machine"]["image"]["version"] == version)
        || owners.field("machine").field("image").field("version").includes_deployer()
}

/// The field sets that include one stored value.
#[derive(Clone, Debug, Default)]
pub(super) struct FieldOwners<'t> {
    deployer: Option<Cursor<'t>>,
    /// A patch also takes ownership of the defaults that it causes.
    deployer_owns_defaults: bool,
    others: Vec<Cursor<'t>>,
}

impl<'t> FieldOwners<'t> {
    /// The owners of the `spec` of a stored object.
    pub(super) fn for_spec(stored: Cursor<'t>) -> Self {
        let managers = stored.field("metadata").field("managedFields");
        let mut owners = Self::default();
        for manager in managers.list(|manager| manager).value {
            let spec = manager.field("fieldsV1").field("f:spec");
            let is_apply = *manager.field("operation").string() == "Apply";
            let is_deployer = (is_apply
                || PATCHING_DEPLOYERS.contains(&*manager.field("manager").string()))
                && IDENTIFYING_FIELDS.iter().any(|name| spec.field(name).is_set());
            if is_deployer && owners.deployer.is_none() {
                owners.deployer = Some(spec);
                owners.deployer_owns_defaults = !is_apply;
            } else if spec.is_set() {
                owners.others.push(spec);
            }
        }
        owners
    }

    pub(super) fn field(&self, name: &str) -> Self {
        self.descend(|| format!("f:{name}"))
    }

    /// The owners of the list entry whose field `key` is `name`.
    pub(super) fn entry(&self, key: &str, name: &str) -> Self {
        self.descend(|| format!("k:{{\"{key}\":{}}}", Json::from(name)))
    }

    fn descend(&self, step: impl FnOnce() -> String) -> Self {
        if self.deployer.is_none() && self.others.is_empty() {
            return Self::default();
        }
        let step = step();
        let below = |fields: &Cursor<'t>| Some(fields.field(&step)).filter(|below| below.is_set());
        Self {
            deployer: self.deployer.as_ref().and_then(below),
            deployer_owns_defaults: self.deployer_owns_defaults,
            others: self.others.iter().filter_map(below).collect(),
        }
    }

    pub(super) fn includes_deployer(&self) -> bool {
        self.deployer.is_some()
    }

    /// Whether somebody else wrote the value last.
    pub(super) fn is_foreign(&self) -> bool {
        self.deployer.is_none() && !self.others.is_empty()
    }

    /// Whether an earlier manifest set this field, and nobody else needs it.
    pub(super) fn is_deployed_field(&self) -> bool {
        self.includes_deployer() && !self.deployer_owns_defaults && self.others.is_empty()
    }

    /// The same for a list entry, which is never a default. Others may own fields inside it.
    pub(super) fn is_deployed_entry(&self) -> bool {
        self.includes_deployer() && !self.others.iter().any(|fields| fields.field(".").is_set())
    }
}
