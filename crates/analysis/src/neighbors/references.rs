//! What a Shoot needs from objects of other kinds.

use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::path::FieldPath;
use cpcap_base::source::Span;

use super::object::{
    CONFIG_MAP, CONTROLLER_REGISTRATION, CREDENTIALS_BINDING, InputObject, OPERATOR_EXTENSION,
    SECRET, SECRET_BINDING, SHOOT, WORKLOAD_IDENTITY, literal,
};

/// A field in which a Shoot, or its binding, names another object.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ShootReference {
    /// The kind of the object that has the field.
    owner: &'static str,
    /// The path of the name. `[]` stands for each item of a list.
    pub path: &'static str,
    /// If there are several, the field `kind` beside the name selects one.
    pub kinds: &'static [&'static str],
    /// What the object is to the Shoot.
    pub role: &'static str,
    /// The key of a ConfigMap whose format is known, and has no credentials.
    pub parsed_key: Option<&'static str>,
    /// A key and the start of its value, which identify such an object in a file that was not rendered.
    pub marker: Option<(&'static str, &'static str)>,
}

impl ShootReference {
    pub const CREDENTIALS_BINDING: Self = Self {
        owner: SHOOT,
        path: "spec.credentialsBindingName",
        kinds: &[CREDENTIALS_BINDING],
        role: "binding",
        parsed_key: None,
        marker: Some(("kind", "CredentialsBinding")),
    };
    pub const SECRET_BINDING: Self = Self {
        owner: SHOOT,
        path: "spec.secretBindingName",
        kinds: &[SECRET_BINDING],
        role: "binding",
        parsed_key: None,
        marker: Some(("kind", "SecretBinding")),
    };
    pub const AUDIT_POLICY: Self = Self {
        owner: SHOOT,
        path: "spec.kubernetes.kubeAPIServer.auditConfig.auditPolicy.configMapRef.name",
        kinds: &[CONFIG_MAP],
        role: "audit policy",
        parsed_key: Some("policy"),
        marker: Some(("apiVersion", "audit.k8s.io/")),
    };
    pub const AUTHENTICATION: Self = Self {
        owner: SHOOT,
        path: "spec.kubernetes.kubeAPIServer.structuredAuthentication.configMapName",
        kinds: &[CONFIG_MAP],
        role: "authentication configuration",
        parsed_key: Some("config.yaml"),
        marker: Some(("kind", "AuthenticationConfiguration")),
    };

    /// Every reference. Gardener rejects a request that adds one to an object which does not exist.
    pub const ALL: &[Self] = &[
        Self::CREDENTIALS_BINDING,
        Self::SECRET_BINDING,
        Self::AUDIT_POLICY,
        Self::AUTHENTICATION,
        Self {
            owner: SHOOT,
            path: "spec.kubernetes.kubeAPIServer.structuredAuthorization.configMapName",
            kinds: &[CONFIG_MAP],
            role: "authorization configuration",
            parsed_key: Some("config.yaml"),
            marker: Some(("kind", "AuthorizationConfiguration")),
        },
        Self {
            owner: SHOOT,
            path: "spec.kubernetes.kubeAPIServer.structuredAuthorization.kubeconfigs[].secretName",
            kinds: &[SECRET],
            role: "authorizer kubeconfig",
            parsed_key: None,
            marker: None,
        },
        Self {
            owner: SHOOT,
            path: "spec.kubernetes.kubeAPIServer.admissionPlugins[].kubeconfigSecretName",
            kinds: &[SECRET],
            role: "admission plugin kubeconfig",
            parsed_key: None,
            marker: None,
        },
        Self {
            owner: SHOOT,
            path: "spec.dns.providers[].secretName",
            kinds: &[SECRET],
            role: "DNS credential",
            parsed_key: None,
            marker: None,
        },
        Self {
            owner: SHOOT,
            path: "spec.dns.providers[].credentialsRef.name",
            kinds: &[SECRET, WORKLOAD_IDENTITY],
            role: "DNS credential",
            parsed_key: None,
            marker: None,
        },
        Self {
            owner: SHOOT,
            path: "spec.resources[].resourceRef.name",
            kinds: &[CONFIG_MAP, SECRET, WORKLOAD_IDENTITY],
            role: "referenced resource",
            parsed_key: None,
            marker: None,
        },
        Self {
            owner: CREDENTIALS_BINDING,
            path: "credentialsRef.name",
            kinds: &[SECRET, WORKLOAD_IDENTITY],
            role: "infrastructure credential",
            parsed_key: None,
            marker: None,
        },
        Self {
            owner: SECRET_BINDING,
            path: "secretRef.name",
            kinds: &[SECRET],
            role: "infrastructure credential",
            parsed_key: None,
            marker: None,
        },
    ];

    /// Lists the fields on the path, without its subscripts.
    pub fn list_fields(self) -> Vec<&'static str> {
        self.path.split('.').map(|field| field.trim_end_matches("[]")).collect()
    }

    /// Lists the objects that `owner` names in this field, except those that a placeholder hides.
    pub fn list_targets(self, owner: InputObject<'_>) -> Vec<ReferenceTarget<'_>> {
        if owner.kind != self.owner {
            return Vec::new();
        }
        match self.path.split_once("[].") {
            None => Vec::from_iter(self.read_target(owner, owner.cursor(), self.path, 0)),
            Some((list, path)) => owner
                .get(list)
                .list(|item| item)
                .iter()
                .enumerate()
                .filter_map(|(index, item)| self.read_target(owner, *item, path, index))
                .collect(),
        }
    }

    fn read_target<'a>(
        self,
        owner: InputObject<'a>,
        root: Cursor<'a>,
        path: &str,
        index: usize,
    ) -> Option<ReferenceTarget<'a>> {
        let mut keys = path.split('.');
        let last = keys.next_back()?;
        let parent = keys.fold(root, Cursor::field);
        let field = parent.field(last);
        let name = literal(field)?;
        let kind = match self.kinds {
            [only] => only,
            kinds => kinds.iter().find(|kind| **kind == *parent.field("kind").string())?,
        };
        // Only a binding can refer to another namespace.
        let namespace = if owner.kind == SHOOT {
            owner.namespace
        } else {
            literal(parent.field("namespace")).unwrap_or(owner.namespace)
        };
        Some(ReferenceTarget {
            owner,
            reference: self,
            kind,
            namespace,
            name,
            span: field.span(),
            index,
        })
    }
}

/// An object that a Shoot or a binding names. It need not be in the input.
#[derive(Clone, Copy, Debug)]
pub struct ReferenceTarget<'a> {
    pub owner: InputObject<'a>,
    pub reference: ShootReference,
    pub kind: &'static str,
    pub namespace: &'a str,
    pub name: &'a str,
    /// The location of the name in `owner`.
    pub span: Span,
    /// The position of the item, if the reference is in a list.
    index: usize,
}

impl<'a> ReferenceTarget<'a> {
    pub fn key(self) -> (&'static str, &'a str, &'a str) {
        (self.kind, self.namespace, self.name)
    }

    /// The path of the name in its owner.
    pub fn path(self) -> FieldPath {
        match self.reference.path.split_once("[].") {
            None => self.reference.path.into(),
            Some((list, path)) => FieldPath::from(list).index(self.index).join(&path.into()),
        }
    }
}

/// Lists all objects that a Shoot or a binding names.
pub fn list_targets(owner: InputObject<'_>) -> impl Iterator<Item = ReferenceTarget<'_>> {
    ShootReference::ALL.iter().flat_map(move |reference| reference.list_targets(owner))
}

/// Returns `kind` if a reference can lead to an object of that kind.
pub fn find_referenced_kind(kind: &str) -> Option<&'static str> {
    ShootReference::ALL
        .iter()
        .flat_map(|reference| reference.kinds)
        .copied()
        .find(|known| *known == kind)
}

/// Whether an object that is `written` with one name may be `deployed` with another. Kustomize can
/// add a prefix and a suffix, and a deployer can substitute variables.
pub fn may_be_deployed_as(written: &str, deployed: &str) -> bool {
    match written.split_once("${").zip(written.rsplit_once('}')) {
        Some(((prefix, _), (_, suffix))) => {
            deployed.starts_with(prefix) && deployed.ends_with(suffix)
        }
        None => {
            deployed.contains(written) && format!("-{deployed}-").contains(&format!("-{written}-"))
        }
    }
}

/// A kind of extension resource and its type, such as the `Network` of type `calico`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ExtensionType<'a> {
    pub kind: &'a str,
    pub name: &'a str,
}

/// An extension type that a Shoot needs a controller for.
pub struct RequiredType<'a> {
    pub required: ExtensionType<'a>,
    pub path: FieldPath,
    pub span: Span,
}

pub const INFRASTRUCTURE: &str = "Infrastructure";
pub const NETWORK: &str = "Network";
pub const OPERATING_SYSTEM: &str = "OperatingSystemConfig";

/// Lists the types that a Shoot needs. `Infrastructure` stands for all resources of its provider.
pub fn list_required_types<'a>(shoot: InputObject<'a>) -> Vec<RequiredType<'a>> {
    let mut types = Vec::new();
    let mut add = |kind: &'static str, field: Cursor<'a>, path: FieldPath| {
        types.extend(literal(field).map(|name| RequiredType {
            required: ExtensionType { kind, name },
            path,
            span: field.span(),
        }));
    };
    let entries = |field: Cursor<'a>| field.list(|entry| entry).value.into_iter().enumerate();
    let pools = shoot.get("spec.provider.workers");
    if entries(pools).len() > 0 {
        for (kind, path) in
            [(INFRASTRUCTURE, "spec.provider.type"), (NETWORK, "spec.networking.type")]
        {
            add(kind, shoot.get(path), path.into());
        }
    }
    for (index, pool) in entries(pools) {
        let path = || FieldPath::from("spec.provider.workers").index(index);
        let image = pool.field("machine").field("image").field("name");
        let image_path = path().join(&"machine.image.name".into());
        add(OPERATING_SYSTEM, image, image_path);
        for (index, runtime) in entries(pool.field("cri").field("containerRuntimes")) {
            let path = path().join(&"cri.containerRuntimes".into()).index(index);
            add("ContainerRuntime", runtime.field("type"), path.field("type"));
        }
    }
    for (index, provider) in entries(shoot.get("spec.dns.providers")) {
        let name = provider.field("type");
        if *provider.field("primary").boolean() == Some(true) && *name.string() != "unmanaged" {
            let path = FieldPath::from("spec.dns.providers").index(index);
            add("DNSRecord", name, path.field("type"));
        }
    }
    for (index, extension) in entries(shoot.get("spec.extensions")) {
        let disabled = extension.field("disabled");
        if !disabled.is_set() || *disabled.boolean() == Some(false) {
            let path = FieldPath::from("spec.extensions").index(index);
            add("Extension", extension.field("type"), path.field("type"));
        }
    }
    types
}

pub fn is_registration(object: InputObject<'_>) -> bool {
    matches!(object.kind, CONTROLLER_REGISTRATION | OPERATOR_EXTENSION)
}

/// Lists the types that a ControllerRegistration, or an Extension of gardener-operator, registers.
pub fn list_registered_types(registration: InputObject<'_>) -> Vec<ExtensionType<'_>> {
    let resources = registration.get("spec.resources");
    let types = resources.list(|resource| ExtensionType {
        kind: resource.field("kind").string().value,
        name: resource.field("type").string().value,
    });
    types.value
}
