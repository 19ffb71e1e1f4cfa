//! The lists in the `providerConfig` of a profile besides its images, and the entries that a Shoot reads.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::floating_pools::{FloatingPool, list_supplying_pools, select_pools};
use crate::provider::added_entries::has_purpose;
use crate::provider::setting_lists::{
    NAME, REGION, SettingList, SettingQuery, UsedEntry, list_items, list_storage_classes, to_json,
};

pub(crate) const FLOATING_POOLS: SettingList = SettingList {
    paths: &["constraints.floatingPools"],
    collections: &[
        ("floatingPools", &["name", "region", "domain", "nonConstraining"]),
        ("loadBalancerClasses", NAME),
    ],
    find_used: find_floating_pool,
};

/// The webhook rejects a Shoot whose provider is missing, and an entry has no settings.
pub(crate) const LOAD_BALANCER_PROVIDERS: SettingList = SettingList {
    paths: &["constraints.loadBalancerProviders"],
    collections: &[("loadBalancerProviders", &["name", "region"])],
    find_used: |_| Vec::new(),
};

pub(crate) const SERVER_GROUP_POLICIES: SettingList = SettingList {
    paths: &["serverGroupPolicies"],
    collections: &[("serverGroupPolicies", &[])],
    find_used: find_server_group_policies,
};

pub(crate) const KEYSTONE: SettingList = SettingList {
    paths: &["keystoneURL", "keystoneURLs"],
    collections: &[("keystoneURL", &[]), ("keystoneURLs", REGION)],
    find_used: find_keystone,
};

pub(crate) const STORAGE_CLASSES: SettingList = SettingList {
    paths: &["storageClasses"],
    collections: &[("storageClasses", NAME)],
    find_used: find_storage_classes,
};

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

/// Without a list, the extension chooses the classes, so the first entry is no mere addition.
fn find_storage_classes(query: SettingQuery<'_>) -> Vec<UsedEntry> {
    let mut classes = list_storage_classes(query.config.field("storageClasses"));
    let is_listed = !classes.is_empty();
    classes.push(UsedEntry::required("storage classes", "").with_settings(is_listed.into()));
    classes
}
