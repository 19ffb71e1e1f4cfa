//! The kinds of risk. The policy, `--deny-impact`, `explain` and the JSON Schemas read this table.

/// Declares [`RiskKind`] from rows of a variant, its name, a summary and advice.
/// The rows are ordered by severity.
macro_rules! risk_kinds {
    ($($variant:ident, $name:literal, $summary:literal, $advice:literal;)+) => {
        /// A way in which a change harms an existing Shoot. The most severe kind sorts first.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum RiskKind {
            $(#[doc = $summary] $variant,)+
        }

        /// The names of the risks that a policy can refer to.
        pub const RISK_NAMES: &[&str] = &[$($name),+];

        impl RiskKind {
            /// All kinds, most severe first.
            pub const ALL: &'static [Self] = &[$(Self::$variant),+];

            /// The name in reports, flags and the configuration file.
            pub fn code(self) -> &'static str {
                match self { $(Self::$variant => $name,)+ }
            }

            /// What happens to the Shoot, as one sentence.
            pub fn summary(self) -> &'static str {
                match self { $(Self::$variant => $summary,)+ }
            }

            /// How to avoid the risk.
            pub fn advice(self) -> &'static str {
                match self { $(Self::$variant => $advice,)+ }
            }
        }
    };
}

risk_kinds! {
    UpdatesBlocked, "updatesBlocked",
        "The API server or a provider webhook rejects every later update of the Shoot.",
        "Keep the profile entry until no Shoot uses it. `cpcap retire KIND NAME` plans the steps.";
    Unavailable, "unavailable",
        "A machine type, volume type, region, zone, version, floating pool or profile in use becomes unavailable.",
        "Move the worker pools first. `cpcap uses` lists them.";
    NoArtifact, "noArtifact",
        "The image version that a pool runs, or will be updated to, has no provider image in its region.",
        "Add the missing image references to `providerConfig`, or classify a new version as `preview` until they exist.";
    WrongArchitecture, "wrongArchitecture",
        "A pool gets a provider image that was built for another architecture.",
        "Give each architecture its own image reference in `providerConfig`.";
    CapabilityOmitted, "capabilityOmitted",
        "Maintenance moves a pool to a flavor that it gets only because the flavor omits a capability.",
        "State the capability in every flavor of the version, also in `providerConfig`. If the image supports all values, list them, and remove the flavors that it replaces.";
    MaintenanceFails, "maintenanceFails",
        "A maintenance window fails to update the Shoot.",
        "Remove the obstacle from the Shoot or the profile before the update is due. `cpcap maintain` shows each window.";
    NoUpgradePath, "noUpgradePath",
        "A version in use expires, and there is no version to upgrade to.",
        "Add a version that maintenance can upgrade to. Until there is one, remove the expiration date: a later date only delays the failure.";
    ConsecutiveUpgrades, "consecutiveUpgrades",
        "Maintenance forces two minor upgrades of Kubernetes in consecutive windows.",
        "Let each minor version expire well after the one before it.";
    ForcedUpgrade, "forcedUpgrade",
        "Maintenance forces an upgrade that it did not force before, or forces it earlier.",
        "Choose an expiration date that gives the owners more notice than `check.forced-upgrade-days`.";
    VariantChanged, "variantChanged",
        "Maintenance moves a pool to an image version for other hardware, such as a `-gen2` variant.",
        "Maintenance selects the highest version, whatever its suffix. Release one version without a suffix, with a flavor for each variant; `cpcap migrate --capability NAME=FIRST,SECOND` defines the capability, and `--set` assigns it to machine types. Alternatively, give each variant its own image name. Until then, classify the new versions as `preview`.";
    Unbootable, "unbootable",
        "A pool gets an image that its machine type cannot boot, from its manifest or from maintenance.",
        "Correct the version's provider image, or classify the version as `preview`. `cpcap match -m TYPE` names the versions that run.";
    FlavorDowngraded, "flavorDowngraded",
        "Maintenance moves a pool to a less preferred flavor, such as from gen2 to gen1, or without accelerated networking.",
        "Give the new version the flavors of its predecessor, or classify it as `preview` until they exist.";
    FlavorChanged, "flavorChanged",
        "A pool gets a different flavor of the same image version.",
        "Keep the flavors of released versions, and the order of `machineCapabilities`. `cpcap match -m TYPE` explains the selection.";
    ArtifactChanged, "artifactChanged",
        "A pool gets a different provider image, such as an AMI, or gains or \
         loses accelerated networking, for the same image version.",
        "Release the new provider image as a new version.";
    StageSkipped, "stageSkipped",
        "A version becomes supported before it is in the previous landscape. It is a risk only with `check.promotion-order`.",
        "Make the version supported in the earlier landscape first, or classify it as `preview` here. For a hotfix, accept the risk without `shoots`.";
    ShootRemoved, "shootRemoved",
        "A Shoot is deleted. It is a risk only with `check.protect`.",
        "Keep the manifest, or get the deletion approved and accept the risk for the Shoot.";
    ShootRenamed, "shootRenamed",
        "A Shoot is renamed or leaves the deployer's object that owns it, which can delete its cluster.",
        "Keep the name. To move to a new cluster, add it first and remove the old one in a later change. Turn off pruning and deletion before you rename its owner.";
    ShootHibernated, "shootHibernated",
        "A Shoot hibernates, now or by schedule. It is a risk only with `check.protect`.",
        "Undo the edit to `hibernation`, or get the downtime approved and accept the risk. `enabled: false` does not turn schedules off.";
    AccessOpened, "accessOpened",
        "A Shoot's API server opens to every address. It is a risk only with `check.protect.exposure`.",
        "Keep the `acl` extension and list the ranges that need access, or get the change approved and accept the risk.";
    AccessRemoved, "accessRemoved",
        "A Shoot loses an allowed address range, a login or a service account issuer. It is a risk only with `check.protect`.",
        "Add the replacement first. Once no client depends on the old entry, remove it and accept the risk for the Shoot.";
    AudienceChanged, "audienceChanged",
        "A Shoot's OIDC login accepts tokens for other audiences. It is a risk only with `check.protect.exposure`.",
        "Check which clients get tokens for the old and the new audiences, and accept the risk for the Shoot.";
    NodesFail, "nodesFail",
        "A Shoot gets a setting with which its nodes cannot start.",
        "Correct the setting that the warning `shoot/failing-nodes` names.";
    PoolOutage, "poolOutage",
        "A rollout may stop every node of a pool at once. It is a risk only with `check.protect`.",
        "Lower `maxUnavailable`, and set `maxSurge` to at least the number of zones. If the pool may stop, accept the risk for the Shoot.";
    ProtectionRemoved, "protectionRemoved",
        "A new `spec.purpose` takes a Shoot out of `check.protect`.",
        "Keep the purpose, list the Shoot in `protect.shoots`, or get the change approved and accept the risk.";
    PoolRemoved, "poolRemoved",
        "A worker pool is removed or scaled to zero. It is a risk only with `check.protect` or `check.deny-node-replacement`.",
        "Keep the pool, or get its removal approved and accept the risk. Helm values and merge patches replace `workers` as a whole, so they must list every pool.";
    PoolRenamed, "poolRenamed",
        "A worker pool is replaced by one with another name, which drains all its nodes together instead of rolling them.",
        "Keep the name, or add the new pool first and scale the old one down in later changes.";
    ImageRollback, "imageRollback",
        "A manifest is behind maintenance, so applying it rolls nodes back to an older image version.",
        "Set the version that the pool runs, or omit the version. To downgrade on purpose, do that first and lower the version in a later change.";
    DeletionRejected, "deletionRejected",
        "A manifest is removed, but the API server rejects the deletion of the live Shoot, which keeps running.",
        "Add the annotation `confirmation.gardener.cloud/deletion: \"true\"` in an earlier change, and wait for any control plane migration to finish.";
    ZoneShrinks, "zoneShrinks",
        "Added zones share a pool's bounds, so a zone loses running nodes although the bounds are not lowered.",
        "Raise `minimum` and `maximum` together with the number of zones.";
    ProfileRollout, "profileRollout",
        "A profile change replaces nodes, or updates them in place, outside maintenance.",
        "Set full image versions in the Shoot manifests first. For another change, announce the rollout and accept the risk.";
    NodesReplaced, "nodesReplaced",
        "A change replaces nodes, updates them in place, or may do so. It is a risk only with `check.deny-node-replacement`.",
        "Get the rollout approved, and accept the risk for the Shoot.";
}

impl RiskKind {
    /// Whether it is a risk only where `fail-on`, `protect` or `deny-node-replacement` says so.
    pub fn is_opt_in(self) -> bool {
        matches!(
            self,
            Self::NodesReplaced
                | Self::ShootRemoved
                | Self::PoolRemoved
                | Self::ShootHibernated
                | Self::AccessRemoved
                | Self::AccessOpened
                | Self::AudienceChanged
                | Self::NodesFail
                | Self::PoolOutage
                | Self::ProtectionRemoved
        )
    }

    /// Whether it fails the check without any setting. No manifest asks for nodes that cannot start.
    pub(crate) fn fails_by_default(self) -> bool {
        !self.is_opt_in() || self == Self::NodesFail
    }

    /// Whether it needs its own name or `protect.exposure`, and no broader setting implies it.
    pub fn is_exposure(self) -> bool {
        matches!(self, Self::AccessOpened | Self::AudienceChanged)
    }

    /// Whether the harm is a single update, so that a report names its maintenance window.
    pub fn is_update(self) -> bool {
        matches!(
            self,
            Self::ForcedUpgrade
                | Self::Unbootable
                | Self::FlavorDowngraded
                | Self::CapabilityOmitted
        )
    }

    /// Returns the kind with this name.
    pub fn from_code(name: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|kind| kind.code() == name)
    }
}

impl serde::Serialize for RiskKind {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.code())
    }
}
