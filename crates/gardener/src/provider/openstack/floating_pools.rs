//! Selects the profile's floating pool for a name, region and domain
//! (`docs/gardener/providers/openstack.md#floating-pools`).

use cpcap_base::model::cursor::{Cursor, Spanned};

/// An entry of `constraints.floatingPools`.
#[derive(Clone, Copy)]
pub(crate) struct FloatingPool<'t> {
    pub pattern: &'t str,
    pub classes: Cursor<'t>,
    pub default_subnet: Option<&'t str>,
    region: Option<&'t str>,
    domain: Option<&'t str>,
    is_constraining: bool,
}

impl<'t> FloatingPool<'t> {
    /// The entries that are not for another region.
    pub(crate) fn list(constraints: Cursor<'t>, region: &str) -> Spanned<Vec<Self>> {
        let mut pools = constraints.field("floatingPools").list(|entry| Self {
            pattern: *entry.field("name").string(),
            classes: entry.field("loadBalancerClasses"),
            default_subnet: *entry.field("defaultFloatingSubnet").optional_string(),
            region: *entry.field("region").optional_string(),
            domain: *entry.field("domain").optional_string(),
            is_constraining: *entry.field("nonConstraining").boolean() != Some(true),
        });
        pools.value.retain(|pool| pool.region.is_none_or(|name| name == region));
        pools
    }

    /// The length of the pattern's literal part, if it matches.
    fn score(&self, name: &str) -> Option<usize> {
        let pattern = self.pattern;
        let prefix = pattern.strip_suffix('*').filter(|prefix| name.starts_with(prefix));
        let suffix = pattern.strip_prefix('*').filter(|suffix| name.ends_with(suffix));
        let literal = Some(pattern).filter(|pattern| *pattern == name);
        prefix.or(suffix).or(literal).map(str::len)
    }
}

/// Returns the entries that may supply `name` in a domain, most specific group first.
fn rank_groups<'t>(
    pools: &[FloatingPool<'t>],
    domain: Option<&str>,
    name: &str,
) -> Vec<Vec<FloatingPool<'t>>> {
    let group = |has_region: bool, has_domain: bool| -> Vec<FloatingPool<'t>> {
        let is_member = |pool: &&FloatingPool<'t>| {
            pool.region.is_some() == has_region
                && pool.domain.is_some() == has_domain
                && (!has_domain || pool.domain == domain)
        };
        pools.iter().filter(is_member).copied().collect()
    };
    let constrains = |group: &[FloatingPool<'_>]| group.iter().any(|pool| pool.is_constraining);
    let specific = group(true, true);
    let [mut regional, mut of_domain, mut general] =
        [group(true, false), group(false, true), group(false, false)];
    if constrains(&specific) {
        for group in [&mut regional, &mut of_domain, &mut general] {
            group.retain(|pool| !pool.is_constraining);
        }
    }
    let share_a_name = regional.iter().filter(|pool| pool.is_constraining).any(|pool| {
        of_domain.iter().any(|other| other.is_constraining && other.pattern == pool.pattern)
    });
    let hides_general = match (constrains(&regional), constrains(&of_domain)) {
        (true, true) => share_a_name,
        (by_region, by_domain) => by_region || by_domain,
    };
    if hides_general {
        general.retain(|pool| !pool.is_constraining);
    }
    // A constraining group must allow the name before the other one can supply the entry.
    let allows = |group: &[FloatingPool<'_>]| {
        !constrains(group) || group.iter().any(|pool| pool.score(name).is_some())
    };
    let region_allows = allows(&regional);
    let domain_allows = allows(&of_domain);
    regional.retain(|_| domain_allows);
    of_domain.retain(|_| region_allows);
    vec![specific, regional, of_domain, general]
}

fn list_domains<'t>(pools: &[FloatingPool<'t>]) -> Vec<Option<&'t str>> {
    let mut domains: Vec<_> = pools.iter().map(|pool| pool.domain).chain([None]).collect();
    domains.sort_unstable();
    domains.dedup();
    domains
}

/// The entry that `name` selects in each domain that allows it. The domain comes from the Shoot's
/// credentials, so it may be any in the profile, or one that the profile does not list.
pub(crate) fn select_pools<'t>(pools: &[FloatingPool<'t>], name: &str) -> Vec<FloatingPool<'t>> {
    let select = |domain| {
        rank_groups(pools, domain, name).into_iter().find_map(|group| {
            // `max_by_key` prefers the last of equal entries.
            let scored = group.into_iter().rev().filter_map(|pool| Some((pool.score(name)?, pool)));
            scored.max_by_key(|(score, _)| *score).map(|(_, pool)| pool)
        })
    };
    list_domains(pools).into_iter().filter_map(select).collect()
}

/// The entries from which the controllers may take the classes and the default subnet for `name`.
/// Unlike the webhook, they ignore an entry without a region, and the pattern `*`.
pub(crate) fn list_supplying_pools<'t>(
    pools: &[FloatingPool<'t>],
    name: &str,
) -> Vec<FloatingPool<'t>> {
    let supplies = |pool: &&FloatingPool<'t>| {
        pool.region.is_some() && pool.score(name).is_some_and(|score| score > 0)
    };
    pools.iter().filter(supplies).copied().collect()
}

/// The names and patterns that some domain can use.
pub(super) fn list_usable_patterns<'t>(pools: &[FloatingPool<'t>]) -> Vec<&'t str> {
    let is_usable = |pool: &&FloatingPool<'t>| {
        let groups = rank_groups(pools, pool.domain, pool.pattern);
        groups.iter().flatten().any(|usable| usable.pattern == pool.pattern)
    };
    pools.iter().filter(is_usable).map(|pool| pool.pattern).collect()
}
