//! The lists in a profile's `providerConfig` besides its images, and which of their entries a Shoot
//! reads (`docs/gardener/providers/README.md#lists-besides-images`).

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::added_entries::has_purpose;
use super::metal::shoots::Partition;
use super::openstack::floating_pools::{FloatingPool, list_supplying_pools, select_pools};
use crate::base::model::cursor::Cursor;
use crate::base::model::version::Version;

/// One or more fields of `providerConfig` that offer entries to Shoots.
pub(crate) struct SettingList {
    providers: &'static [&'static str],
    /// The dotted paths below `providerConfig`.
    pub paths: &'static [&'static str],
    /// The fields at or below `paths` that hold entries, each with the keys of its list items.
    /// The entries of a map or of a list of strings need no keys, and a string is one entry.
    pub collections: &'static [(&'static str, &'static [&'static str])],
    /// Finds the entries that a Shoot reads.
    pub find_used: fn(SettingQuery<'_>) -> Vec<UsedEntry>,
}

/// A Shoot and the `providerConfig` of its profile.
#[derive(Clone, Copy)]
pub(crate) struct SettingQuery<'t> {
    pub config: Cursor<'t>,
    /// The Shoot's `spec`.
    pub spec: Cursor<'t>,
    /// Whether the profile defines `machineCapabilities`.
    pub has_capabilities: bool,
}

/// Identifies what a Shoot gets from a list, whichever entry supplies it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct EntryRole {
    /// Continues "the Shoot loses its …", and precedes the name.
    pub noun: &'static str,
    pub name: String,
}

pub(crate) struct UsedEntry {
    pub role: EntryRole,
    pub settings: Value,
    /// Whether the Shoot works without it, so that adding it changes a running Shoot.
    pub is_optional: bool,
}

const NAME: &[&str] = &["name"];
const REGION: &[&str] = &["region"];

static LISTS: &[SettingList] = &[
    SettingList {
        providers: &["openstack", "stackit"],
        paths: &["constraints.floatingPools"],
        collections: &[
            ("floatingPools", &["name", "region", "domain", "nonConstraining"]),
            ("loadBalancerClasses", NAME),
        ],
        find_used: find_floating_pool,
    },
    // The webhook rejects a Shoot whose provider is missing, and an entry has no settings.
    SettingList {
        providers: &["openstack"],
        paths: &["constraints.loadBalancerProviders"],
        collections: &[("loadBalancerProviders", &["name", "region"])],
        find_used: |_| Vec::new(),
    },
    SettingList {
        providers: &["openstack", "stackit"],
        paths: &["serverGroupPolicies"],
        collections: &[("serverGroupPolicies", &[])],
        find_used: find_server_group_policies,
    },
    SettingList {
        providers: &["openstack", "stackit"],
        paths: &["keystoneURL", "keystoneURLs"],
        collections: &[("keystoneURL", &[]), ("keystoneURLs", REGION)],
        find_used: find_keystone,
    },
    SettingList {
        providers: &["openstack", "stackit"],
        paths: &["storageClasses"],
        collections: &[("storageClasses", NAME)],
        find_used: find_openstack_storage_classes,
    },
    SettingList {
        providers: &["ironcore"],
        paths: &["storageClasses.additional"],
        collections: &[("additional", NAME)],
        find_used: |query| {
            list_storage_classes(query.config.field("storageClasses").field("additional"))
        },
    },
    SettingList {
        providers: &["azure"],
        paths: &["countFaultDomains"],
        collections: &[("countFaultDomains", REGION)],
        find_used: |query| find_domain_count(query, "countFaultDomains", "fault domain count for"),
    },
    SettingList {
        providers: &["azure"],
        paths: &["countUpdateDomains"],
        collections: &[("countUpdateDomains", REGION)],
        find_used: |query| {
            find_domain_count(query, "countUpdateDomains", "update domain count for")
        },
    },
    SettingList {
        providers: &["azure"],
        paths: &["machineTypes"],
        collections: &[("machineTypes", NAME)],
        find_used: find_accelerated_networking,
    },
    SettingList {
        providers: &["ironcore-metal"],
        paths: &["machineTypes"],
        collections: &[("machineTypes", NAME)],
        find_used: |query| query.find_machine_types("machineTypes", "server labels for"),
    },
    SettingList {
        providers: &["kubevirt"],
        paths: &["machineTypes"],
        collections: &[("machineTypes", NAME)],
        find_used: |query| query.find_machine_types("machineTypes", "resource limits for"),
    },
    SettingList {
        providers: &["ionos", "vsphere"],
        paths: &["machineTypeOptions"],
        collections: &[("machineTypeOptions", NAME)],
        find_used: |query| query.find_machine_types("machineTypeOptions", "options for"),
    },
    SettingList {
        providers: &["ironcore", "ironcore-metal"],
        paths: &["regionConfigs"],
        collections: &[("regionConfigs", NAME)],
        find_used: |query| {
            let region = query.find_region("regionConfigs", "name");
            Vec::from_iter(
                region.map(|_| UsedEntry::required("settings for region", query.region())),
            )
        },
    },
    SettingList {
        providers: &["ionos"],
        paths: &["regions"],
        collections: &[("regions", NAME)],
        find_used: |query| {
            let region = query.find_region("regions", "name");
            Vec::from_iter(
                region.map(|_| UsedEntry::optional("settings for region", query.region())),
            )
        },
    },
    SettingList {
        providers: &["vsphere"],
        paths: &["regions"],
        collections: &[("regions", NAME), ("zones", NAME)],
        find_used: find_vsphere_zones,
    },
    SettingList {
        providers: &["metal"],
        paths: &["metalControlPlanes"],
        collections: &[
            ("metalControlPlanes", &[]),
            ("partitions", &[]),
            ("firewallTypes", &[]),
            ("firewallImages", &[]),
            ("firewallControllerVersions", &["version"]),
        ],
        find_used: find_partition,
    },
];

pub(crate) fn list_settings(provider: &str) -> impl Iterator<Item = &'static SettingList> {
    LISTS.iter().filter(move |list| list.providers.contains(&provider))
}

impl UsedEntry {
    fn required(noun: &'static str, name: &str) -> Self {
        let role = EntryRole { noun, name: name.to_owned() };
        Self { role, settings: Value::Null, is_optional: false }
    }

    fn optional(noun: &'static str, name: &str) -> Self {
        Self { is_optional: true, ..Self::required(noun, name) }
    }

    /// Sets what must stay the same if another entry takes this one's place.
    fn with_settings(self, settings: Value) -> Self {
        Self { settings, ..self }
    }
}

impl<'t> SettingQuery<'t> {
    fn region(self) -> &'t str {
        *self.spec.field("region").string()
    }

    fn provider_section(self, name: &str) -> Cursor<'t> {
        self.spec.field("provider").field(name)
    }

    fn pools(self) -> Vec<Cursor<'t>> {
        list_items(self.provider_section("workers"))
    }

    fn find_region(self, list: &str, key: &str) -> Option<Cursor<'t>> {
        find_item(self.config.field(list), key, self.region())
    }

    /// The names and entries of the pools' machine types.
    fn list_machine_types(self, list: &str) -> impl Iterator<Item = (&'t str, Cursor<'t>)> {
        let list = self.config.field(list);
        self.pools().into_iter().filter_map(move |pool| {
            let name = *pool.field("machine").field("type").string();
            Some((name, find_item(list, "name", name)?))
        })
    }

    fn find_machine_types(self, list: &str, noun: &'static str) -> Vec<UsedEntry> {
        self.list_machine_types(list).map(|(name, _)| UsedEntry::optional(noun, name)).collect()
    }
}

fn list_items(list: Cursor<'_>) -> Vec<Cursor<'_>> {
    list.list(|item| item).value
}

fn find_item<'t>(list: Cursor<'t>, key: &str, name: &str) -> Option<Cursor<'t>> {
    list_items(list).into_iter().find(|item| *item.field(key).string() == name)
}

/// Returns `null` for a value that is not set.
pub(crate) fn to_json(value: Cursor<'_>) -> Value {
    value.node().filter(|_| value.is_set()).map_or(Value::Null, |node| value.tree().to_json(node))
}

/// The domain of the Shoot's credentials is unknown, so the pool of every domain counts.
fn find_floating_pool(query: SettingQuery<'_>) -> Vec<UsedEntry> {
    let name = *query.provider_section("infrastructureConfig").field("floatingPoolName").string();
    let offered = FloatingPool::list(query.config.field("constraints"), query.region());
    let pools = select_pools(&offered, name);
    if name.is_empty() || pools.is_empty() {
        return Vec::new();
    }
    let inherits_classes =
        list_items(query.provider_section("controlPlaneConfig").field("loadBalancerClasses"))
            .is_empty();
    let list_classes = |pool: &FloatingPool<'_>| {
        let classes = if inherits_classes { list_items(pool.classes) } else { Vec::new() };
        Vec::from_iter(classes.into_iter().map(to_json))
    };
    let list_defaults = |pools: &[FloatingPool<'_>]| {
        let mut defaults = BTreeSet::new();
        for pool in pools {
            // The first class and those with a purpose may be used without being named.
            let classes = list_classes(pool).into_iter().enumerate();
            let implied = classes.filter(|(index, class)| *index == 0 || has_purpose(class));
            let implied: Vec<_> = implied.map(|(_, class)| class).collect();
            defaults.insert(json!([pool.default_subnet, implied]).to_string());
        }
        defaults
    };
    let describe = |class: Value| {
        UsedEntry::required("load balancer class", class["name"].as_str().unwrap_or_default())
            .with_settings(class)
    };
    let mut entries: Vec<_> = pools.iter().flat_map(list_classes).map(describe).collect();
    let mut supplying = list_supplying_pools(&offered, name);
    supplying.retain(|pool| pool.default_subnet.is_some() || !list_classes(pool).is_empty());
    let settings = json!([list_defaults(&pools), list_defaults(&supplying)]);
    entries.push(UsedEntry::required("floating pool", name).with_settings(settings));
    entries
}

fn find_server_group_policies(query: SettingQuery<'_>) -> Vec<UsedEntry> {
    let offered = query.config.field("serverGroupPolicies").list(|policy| *policy.string());
    let policies = query
        .pools()
        .into_iter()
        .map(|pool| *pool.field("providerConfig").field("serverGroup").field("policy").string());
    let used = policies.filter(|policy| offered.contains(policy));
    used.map(|policy| UsedEntry::required("server group policy", policy)).collect()
}

fn find_keystone(query: SettingQuery<'_>) -> Vec<UsedEntry> {
    let regional = query.find_region("keystoneURLs", "region");
    let url = regional.map_or(query.config.field("keystoneURL"), |entry| entry.field("url"));
    let certificate = regional.map(|entry| entry.field("caCert")).filter(|value| value.is_set());
    let certificate = certificate.unwrap_or(query.config.field("keystoneCACert"));
    let entry = UsedEntry::required("Keystone URL for", query.region())
        .with_settings(json!([*url.string(), *certificate.string()]));
    Vec::from_iter((!url.string().is_empty()).then_some(entry))
}

/// Every Shoot gets every class.
fn list_storage_classes(list: Cursor<'_>) -> Vec<UsedEntry> {
    let describe = |class: Cursor<'_>| UsedEntry {
        is_optional: *class.field("default").boolean() == Some(true),
        ..UsedEntry::required("storage class", *class.field("name").string())
    };
    list.list(describe).value
}

/// Without a list, the extension chooses the classes, so the first entry is no mere addition.
fn find_openstack_storage_classes(query: SettingQuery<'_>) -> Vec<UsedEntry> {
    let mut classes = list_storage_classes(query.config.field("storageClasses"));
    let is_listed = !classes.is_empty();
    classes.push(UsedEntry::required("storage classes", "").with_settings(is_listed.into()));
    classes
}

fn find_domain_count(query: SettingQuery<'_>, list: &str, noun: &'static str) -> Vec<UsedEntry> {
    let zoned = *query.provider_section("infrastructureConfig").field("zoned").boolean();
    let count = query.find_region(list, "region").filter(|_| zoned != Some(true));
    Vec::from_iter(count.map(|_| UsedEntry::required(noun, query.region())))
}

fn find_accelerated_networking(query: SettingQuery<'_>) -> Vec<UsedEntry> {
    let accelerated = query.list_machine_types("machineTypes").filter(|(_, entry)| {
        !query.has_capabilities && *entry.field("acceleratedNetworking").boolean() == Some(true)
    });
    accelerated.map(|(name, _)| UsedEntry::optional("accelerated networking for", name)).collect()
}

fn find_vsphere_zones(query: SettingQuery<'_>) -> Vec<UsedEntry> {
    let Some(region) = query.find_region("regions", "name") else {
        return Vec::new();
    };
    let pools = query.pools().into_iter();
    let zones = pools.flat_map(|pool| pool.field("zones").list(|zone| *zone.string()).value);
    let zones = zones.filter(|zone| find_item(region.field("zones"), "name", zone).is_some());
    let mut entries = vec![UsedEntry::required("settings for region", query.region())];
    entries.extend(zones.map(|zone| UsedEntry::required("settings for zone", zone)));
    entries
}

/// The webhook decides about the firewall's image, size and pinned controller version.
fn find_partition(query: SettingQuery<'_>) -> Vec<UsedEntry> {
    let infrastructure = query.provider_section("infrastructureConfig");
    let name = *infrastructure.field("partitionID").string();
    let Some(partition) = Partition::find(query.config, name) else {
        return Vec::new();
    };
    let version = *infrastructure.field("firewall").field("controllerVersion").string();
    let versions = list_items(partition.control_plane.field("firewallControllerVersions"));
    let automatic = versions
        .into_iter()
        .filter(|entry| *entry.field("classification").string() == "supported")
        .filter_map(|entry| Version::parse(*entry.field("version").string()))
        .max()
        .filter(|_| matches!(version, "" | "auto"));
    let settings = json!([
        *partition.control_plane.field("endpoint").string(),
        to_json(partition.settings.field("networkIsolation")),
        automatic.map(|version| version.to_string()),
    ]);
    vec![UsedEntry::required("partition", name).with_settings(settings)]
}
