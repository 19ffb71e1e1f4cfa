//! Names that fields had in drafts and in earlier versions of the API, and their successors.

/// A renamed or removed field.
#[derive(Debug)]
pub struct RenamedField {
    /// The types that had it.
    pub owners: &'static [&'static str],
    pub old: &'static str,
    /// What happened to the field, as a predicate whose subject is the old name.
    pub status: &'static str,
    pub help: &'static str,
    pub change: FieldMigration,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FieldMigration {
    /// The key was renamed.
    Key(&'static str),
    /// A map of capabilities became the list of definitions `machineCapabilities`.
    Definitions,
    /// A list of names became the list of objects `zones`.
    Zones,
    /// The value moved into a sibling object.
    Under(&'static str, &'static str),
    /// The date became the start of a stage of the lifecycle.
    Stage(&'static str),
    /// The value has to be written in another way; `false` had no effect.
    Replaced,
    /// The field has no successor in the manifest; `false` had no effect.
    Removed,
}

const EXPIRABLE: &[&str] = &["v1beta1.ExpirableVersion", "v1beta1.MachineImageVersion"];
const IMAGE_VERSION: &[&str] = &["v1beta1.MachineImageVersion"];
const MAPPED_VERSION: &[&str] = &["v1alpha1.MachineImageVersion"];
const WITH_FLAVORS: &[&str] = &["v1beta1.MachineImageVersion", "v1alpha1.MachineImageVersion"];
const KUBERNETES: &[&str] = &["v1beta1.Kubernetes"];
const API_SERVER: &[&str] = &["v1beta1.KubeAPIServerConfig"];
const WORKER: &[&str] = &["v1beta1.Worker"];
const DRAFT_33: &str =
    "rename the field. The old name comes from a draft of Gardener enhancement proposal GEP-33";
const STAGE: &str = "write `lifecycle`, a list of stages that each have a `classification` and a \
 `startTime`. `lifecycle` needs the feature gate VersionClassificationLifecycle";

static RENAMES: &[RenamedField] = &[
    RenamedField {
        owners: &["v1beta1.CloudProfileSpec"],
        old: "capabilities",
        status: "is now `machineCapabilities`, an ordered list in which each entry has `name` and \
         `values`",
        help: "write `machineCapabilities: [{name: architecture, values: [amd64, arm64]}, …]`",
        change: FieldMigration::Definitions,
    },
    RenamedField {
        owners: WITH_FLAVORS,
        old: "capabilitySets",
        status: "was renamed to `capabilityFlavors`",
        help: DRAFT_33,
        change: FieldMigration::Key("capabilityFlavors"),
    },
    RenamedField {
        owners: WITH_FLAVORS,
        old: "capabilityCombinations",
        status: "was renamed to `capabilityFlavors`",
        help: DRAFT_33,
        change: FieldMigration::Key("capabilityFlavors"),
    },
    RenamedField {
        owners: IMAGE_VERSION,
        old: "capabilities",
        status: "became `capabilityFlavors`, a list with one entry for each image of the version",
        help: "write `capabilityFlavors: [{architecture: [amd64]}, …]`; only machine types have \
            `capabilities`",
        change: FieldMigration::Replaced,
    },
    RenamedField {
        owners: MAPPED_VERSION,
        old: "capabilities",
        status: "belongs in `capabilityFlavors`, a list with one entry per provider image",
        help: "list each version once, as `{version: …, capabilityFlavors: [{capabilities: {architecture: \
             [amd64]}, …}]}`, and move each image reference into its flavor",
        change: FieldMigration::Replaced,
    },
    RenamedField {
        owners: &["v1alpha1.CloudProfileConfig"],
        old: "useOctavia",
        status: "no longer exists: the OpenStack extension supports only Octavia load balancers",
        help: "remove it; list Octavia providers in `constraints.loadBalancerProviders`",
        change: FieldMigration::Removed,
    },
    RenamedField {
        owners: IMAGE_VERSION,
        old: "minVersionForInPlaceUpdate",
        status: "exists only in the API server's messages; manifests use \
         `inPlaceUpdates.minVersionForUpdate`",
        help: "write `inPlaceUpdates: {supported: true, minVersionForUpdate: …}`",
        change: FieldMigration::Under("inPlaceUpdates", "minVersionForUpdate"),
    },
    RenamedField {
        owners: &["v1beta1.Region"],
        old: "region",
        status: "must be written as `name`",
        help: "write `name`",
        change: FieldMigration::Key("name"),
    },
    RenamedField {
        owners: &["v1beta1.Region"],
        old: "names",
        status: "must be written as `zones`, and each zone is an object with a `name`",
        help: "write `zones: [{name: …}, …]`",
        change: FieldMigration::Zones,
    },
    RenamedField {
        owners: EXPIRABLE,
        old: "previewDate",
        status: "comes from a draft of GEP-32 and is now a `lifecycle` stage",
        help: STAGE,
        change: FieldMigration::Stage("preview"),
    },
    RenamedField {
        owners: EXPIRABLE,
        old: "supportedDate",
        status: "comes from a draft of GEP-32 and is now a `lifecycle` stage",
        help: STAGE,
        change: FieldMigration::Stage("supported"),
    },
    RenamedField {
        owners: EXPIRABLE,
        old: "deprecationDate",
        status: "comes from a draft of GEP-32 and is now a `lifecycle` stage",
        help: STAGE,
        change: FieldMigration::Stage("deprecated"),
    },
    RenamedField {
        owners: &[
            "v1beta1.ExpirableVersionStatus",
            "v1beta1.ExpirableVersion",
            "v1beta1.MachineImageVersion",
        ],
        old: "classificationState",
        status: "comes from a draft of GEP-32 and is now `classification`",
        help: "write `classification`",
        change: FieldMigration::Key("classification"),
    },
    RenamedField {
        owners: KUBERNETES,
        old: "allowPrivilegedContainers",
        status: "no longer exists because Kubernetes 1.25 has no PodSecurityPolicy",
        help: "restrict pods with labels `pod-security.kubernetes.io/enforce` on namespaces, or \
            set defaults in the PodSecurity plugin under `kubeAPIServer.admissionPlugins`",
        change: FieldMigration::Removed,
    },
    RenamedField {
        owners: KUBERNETES,
        old: "enableStaticTokenKubeconfig",
        status: "no longer exists: Gardener has removed static token kubeconfigs",
        help: "request a short-lived kubeconfig from the subresource `shoots/adminkubeconfig` or \
            `shoots/viewerkubeconfig`",
        change: FieldMigration::Removed,
    },
    RenamedField {
        owners: API_SERVER,
        old: "enableBasicAuthentication",
        status: "no longer exists because Kubernetes 1.19 has no basic authentication",
        help: "use the subresource `shoots/adminkubeconfig`, or `structuredAuthentication` for \
            users of an identity provider",
        change: FieldMigration::Removed,
    },
    RenamedField {
        owners: API_SERVER,
        old: "oidcConfig",
        status: "was replaced by `structuredAuthentication`",
        help: "put the issuer, client ID and claims in an AuthenticationConfiguration in a \
             ConfigMap, and reference it in `structuredAuthentication.configMapName`",
        change: FieldMigration::Replaced,
    },
    RenamedField {
        owners: &["v1beta1.KubeletConfig"],
        old: "systemReserved",
        status: "no longer exists: put all reservations into `kubeReserved`",
        help: "add the amounts to `kubeReserved`, which has the same fields",
        change: FieldMigration::Replaced,
    },
    RenamedField {
        owners: &["v1beta1.ServiceAccountConfig"],
        old: "signingKeySecretName",
        status: "no longer exists: Gardener manages the signing key itself",
        help: "remove it; to change the key, start a rotation of the service account key",
        change: FieldMigration::Removed,
    },
    RenamedField {
        owners: WORKER,
        old: "autoScalerMin",
        status: "must be written as `minimum`",
        help: "write `minimum`",
        change: FieldMigration::Key("minimum"),
    },
    RenamedField {
        owners: WORKER,
        old: "autoScalerMax",
        status: "must be written as `maximum`",
        help: "write `maximum`",
        change: FieldMigration::Key("maximum"),
    },
    RenamedField {
        owners: WORKER,
        old: "machineType",
        status: "must be written as `machine.type`",
        help: "write `machine: {type: …}`",
        change: FieldMigration::Under("machine", "type"),
    },
    RenamedField {
        owners: WORKER,
        old: "volumeType",
        status: "must be written as `volume.type`",
        help: "write `volume: {type: …}`",
        change: FieldMigration::Under("volume", "type"),
    },
    RenamedField {
        owners: WORKER,
        old: "volumeSize",
        status: "must be written as `volume.size`",
        help: "write `volume: {size: …}`",
        change: FieldMigration::Under("volume", "size"),
    },
];

/// The rename of a field of a type, if there is one.
pub fn find_rename(owner: &str, name: &str) -> Option<&'static RenamedField> {
    RENAMES.iter().find(|rename| rename.old == name && rename.owners.contains(&owner))
}
