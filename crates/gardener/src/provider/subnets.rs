//! Where the InfrastructureConfig of each provider names its network and the subnets to create.

use cpcap_base::model::cursor::Cursor;

/// Field names below `infrastructureConfig.networks`.
pub struct NetworkLayout {
    /// The provider's term for a network.
    pub noun: &'static str,
    /// The paths that together identify an existing network.
    pub network: &'static [&'static str],
    /// Whether they are names, which are unique only within one cloud account.
    pub is_named: bool,
    /// Whether the subnets of all regions share one address space.
    pub is_global: bool,
    /// The subnet of all nodes, by its current and its legacy name.
    pub workers: &'static [&'static str],
    pub(super) others: &'static [&'static str],
    /// The same for each entry of `zones`.
    pub zone_workers: &'static [&'static str],
    pub(super) zone_others: &'static [&'static str],
}

/// A field that holds the range of a subnet.
#[derive(Clone, Copy)]
pub struct SubnetField<'a> {
    /// The index in `zones`, for a zonal subnet.
    pub zone: Option<usize>,
    pub name: &'static str,
    pub value: Cursor<'a>,
}

impl NetworkLayout {
    /// A network that is identified by `vpc.id`, without any subnets.
    pub(super) const VPC: Self = Self {
        noun: "VPC",
        network: &["vpc.id"],
        is_named: false,
        is_global: false,
        workers: &[],
        others: &[],
        zone_workers: &[],
        zone_others: &[],
    };

    pub fn find(provider: &str) -> Option<&'static Self> {
        super::find(provider)?.network.as_ref()
    }

    /// Lists the subnets that the extension creates.
    pub fn list_subnets<'a>(&self, networks: Cursor<'a>) -> Vec<SubnetField<'a>> {
        let mut subnets = Vec::new();
        let mut add =
            |owner: Cursor<'a>, zone, workers: &[&'static str], others: &[&'static str]| {
                let read = |name: &&'static str| {
                    let (name, value) = (*name, owner.field(name));
                    (!value.string().is_empty()).then_some(SubnetField { zone, name, value })
                };
                subnets.extend(workers.iter().find_map(read));
                subnets.extend(others.iter().filter_map(read));
            };
        add(networks, None, self.workers, self.others);
        let zones = networks.field("zones").list(|zone| zone).value;
        for (index, zone) in zones.into_iter().enumerate() {
            add(zone, Some(index), self.zone_workers, self.zone_others);
        }
        subnets
    }
}
