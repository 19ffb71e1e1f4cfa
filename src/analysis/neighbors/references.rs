//! What a Shoot needs from objects of other kinds.

use super::object::{
    CONFIG_MAP, CONTROLLER_REGISTRATION, CREDENTIALS_BINDING, InputObject, OPERATOR_EXTENSION,
    SECRET_BINDING, literal,
};
use crate::base::model::cursor::Cursor;
use crate::base::model::path::FieldPath;
use crate::base::source::Span;

/// A field in which a Shoot names an object of its namespace.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum ShootReference {
    CredentialsBinding,
    SecretBinding,
    AuditPolicy,
    Authentication,
}

impl ShootReference {
    pub(crate) const ALL: [Self; 4] =
        [Self::CredentialsBinding, Self::SecretBinding, Self::AuditPolicy, Self::Authentication];

    pub(crate) fn path(self) -> &'static str {
        match self {
            Self::CredentialsBinding => "spec.credentialsBindingName",
            Self::SecretBinding => "spec.secretBindingName",
            Self::AuditPolicy => {
                "spec.kubernetes.kubeAPIServer.auditConfig.auditPolicy.configMapRef.name"
            }
            Self::Authentication => {
                "spec.kubernetes.kubeAPIServer.structuredAuthentication.configMapName"
            }
        }
    }

    pub(crate) fn kind(self) -> &'static str {
        match self {
            Self::CredentialsBinding => CREDENTIALS_BINDING,
            Self::SecretBinding => SECRET_BINDING,
            Self::AuditPolicy | Self::Authentication => CONFIG_MAP,
        }
    }

    /// What the object is to the Shoot.
    pub(crate) fn role(self) -> &'static str {
        match self {
            Self::CredentialsBinding | Self::SecretBinding => "binding",
            Self::AuditPolicy => "audit policy",
            Self::Authentication => "authentication configuration",
        }
    }
}

/// A kind of extension resource and its type, such as the `Network` of type `calico`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct ExtensionType<'a> {
    pub kind: &'a str,
    pub name: &'a str,
}

/// An extension type that a Shoot needs a controller for.
pub(crate) struct RequiredType<'a> {
    pub required: ExtensionType<'a>,
    pub path: FieldPath,
    pub span: Span,
}

pub(crate) const INFRASTRUCTURE: &str = "Infrastructure";
pub(crate) const NETWORK: &str = "Network";
pub(crate) const OPERATING_SYSTEM: &str = "OperatingSystemConfig";

/// Lists the types that a Shoot needs. `Infrastructure` stands for all resources of its provider.
pub(crate) fn list_required_types<'a>(shoot: InputObject<'a>) -> Vec<RequiredType<'a>> {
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

pub(crate) fn is_registration(object: InputObject<'_>) -> bool {
    matches!(object.kind, CONTROLLER_REGISTRATION | OPERATOR_EXTENSION)
}

/// Lists the types that a ControllerRegistration, or an Extension of gardener-operator, registers.
pub(crate) fn list_registered_types(registration: InputObject<'_>) -> Vec<ExtensionType<'_>> {
    let resources = registration.get("spec.resources");
    let types = resources.list(|resource| ExtensionType {
        kind: resource.field("kind").string().value,
        name: resource.field("type").string().value,
    });
    types.value
}
