//! Compares the addresses that the `acl` extension lets through to the API server.

use std::collections::HashSet;

use cpcap_base::model::cursor::Cursor;
use cpcap_base::revisions::Revisions;
use cpcap_gardener::cidr::{Cidr, CidrSet};

use super::{Harm, HarmfulEdit, find_extension};

const EXTENSION: &str = "spec.extensions[acl]";
const RANGES: &str = "spec.extensions[acl].providerConfig.rule.cidrs";

/// A wider range is more likely a mistyped prefix length than the network of an organization.
const SHORTEST_ROUTINE_PREFIX: u32 = 8;

/// The default blocks nothing, like a Shoot without the extension.
#[derive(Default)]
struct AccessRule<'t> {
    is_allow_list: bool,
    ranges: Vec<&'t str>,
}

impl<'t> AccessRule<'t> {
    fn read(shoot: Cursor<'t>) -> Self {
        let Some(extension) = find_extension(shoot, "acl") else { return Self::default() };
        let rule = find_field(extension.field("providerConfig"), "rule");
        Self {
            is_allow_list: rule.is_set()
                && !find_field(rule, "action").string().eq_ignore_ascii_case("DENY"),
            ranges: find_field(rule, "cidrs").list(|range| *range.string()).value,
        }
    }

    fn is_open(&self) -> bool {
        if self.is_allow_list { self.ranges.contains(&"0.0.0.0/0") } else { self.ranges.is_empty() }
    }

    /// Whether the rule is open, or its ranges add up to all IPv4 addresses.
    fn admits_everyone(&self) -> bool {
        let everyone = Self { is_allow_list: true, ranges: vec!["0.0.0.0/0"] };
        self.is_open() || self.is_allow_list && everyone.subtract(self).is_empty()
    }

    /// The ranges with an address that `other` does not list.
    fn subtract(&self, other: &Self) -> Vec<String> {
        let written: HashSet<_> = other.ranges.iter().collect();
        let addresses: CidrSet = other.ranges.iter().copied().filter_map(Cidr::parse).collect();
        self.ranges
            .iter()
            .filter(|range| !written.contains(range))
            .filter(|range| Cidr::parse(range).is_none_or(|range| !addresses.contains(range)))
            .map(|range| (*range).to_owned())
            .collect()
    }
}

/// The extension accepts its keys in any case.
fn find_field<'t>(map: Cursor<'t>, name: &str) -> Cursor<'t> {
    let matches = map.map(|key, value| key.eq_ignore_ascii_case(name).then_some(value));
    matches.value.into_iter().flatten().next_back().unwrap_or_else(|| map.field(name))
}

pub(super) fn find_exposure(shoots: Revisions<Cursor<'_>>) -> Option<HarmfulEdit> {
    let Revisions { old, new } = shoots.map(AccessRule::read);
    if old.admits_everyone() {
        None
    } else if new.admits_everyone() {
        Some((Harm::AccessOpened, EXTENSION))
    } else {
        (old.is_allow_list && !new.is_allow_list).then_some((Harm::AllowListInverted, EXTENSION))
    }
}

pub(super) fn find_lockout(shoots: Revisions<Cursor<'_>>) -> Option<HarmfulEdit> {
    let Revisions { old, new } = shoots.map(AccessRule::read);
    if new.is_open() && !old.is_open() {
        return None;
    }
    let list_all = || new.ranges.iter().map(|range| (*range).to_owned()).collect();
    if new.is_allow_list && !new.is_open() && (old.is_open() || !old.is_allow_list) {
        return Some((Harm::AccessRestricted(list_all()), EXTENSION));
    }
    let blocked = if new.is_allow_list {
        old.subtract(&new)
    } else if old.is_allow_list {
        list_all()
    } else {
        new.subtract(&old)
    };
    (!blocked.is_empty()).then_some((Harm::RangesBlocked(blocked), EXTENSION))
}

/// Returns the path of the allow list, if it keeps every address and gains only ordinary ranges.
pub(super) fn find_grant(shoots: Revisions<Cursor<'_>>) -> Option<&'static str> {
    let Revisions { old, new } = shoots.map(AccessRule::read);
    let is_routine = |range: &String| {
        Cidr::parse(range).is_some_and(|range| range.prefix_length() >= SHORTEST_ROUTINE_PREFIX)
    };
    let is_grant = old.is_allow_list
        && new.is_allow_list
        && old.subtract(&new).is_empty()
        && new.subtract(&old).iter().all(is_routine);
    is_grant.then_some(RANGES)
}
