//! CIDR parsing as in Go's `net.ParseCIDR`, and containment and overlap checks.

use std::fmt;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};

use super::field::{ShootField, ViolationHandle};
use super::violation::ViolationKind::{Malformed, Network};

/// An address range. IPv4 ranges are stored as IPv4-mapped addresses.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Cidr {
    first: u128,
    last: u128,
    has_host_bits: bool,
}

impl Cidr {
    pub(crate) fn parse(text: &str) -> Option<Self> {
        let (address, prefix) =
            text.split_once('/').filter(|(_, prefix)| !prefix.starts_with('+'))?;
        let prefix = u32::from(prefix.parse::<u8>().ok()?);
        let (address, prefix) = match address.parse().ok()? {
            IpAddr::V4(address) => (address.to_ipv6_mapped().to_bits(), prefix + 96),
            IpAddr::V6(address) => (address.to_bits(), prefix),
        };
        let host_mask = u128::MAX.checked_shr(prefix).unwrap_or(0);
        (prefix <= 128).then_some(Self {
            first: address & !host_mask,
            last: address | host_mask,
            has_host_bits: address & host_mask != 0,
        })
    }

    fn ipv4(self) -> Option<Ipv4Addr> {
        Ipv6Addr::from_bits(self.first).to_ipv4_mapped()
    }

    pub(crate) fn is_ipv4(self) -> bool {
        self.ipv4().is_some()
    }

    pub(crate) fn prefix_length(self) -> u32 {
        (self.first ^ self.last).leading_zeros() - if self.is_ipv4() { 96 } else { 0 }
    }

    pub(crate) fn contains(self, other: Self) -> bool {
        self.is_ipv4() == other.is_ipv4() && self.first <= other.first && other.last <= self.last
    }

    /// A sort key with which a range precedes those that it contains.
    pub(crate) fn outermost_first(self) -> (u128, u128) {
        (self.first, !self.last)
    }

    pub(crate) fn overlaps(self, other: Self) -> bool {
        self.contains(other) || other.contains(self)
    }
}

/// The addresses of several ranges, as sorted intervals that do not touch each other.
pub(crate) struct CidrSet(Vec<(bool, u128, u128)>);

impl CidrSet {
    pub(crate) fn contains(&self, range: Cidr) -> bool {
        let start = (range.is_ipv4(), range.first);
        let count = self.0.partition_point(|&(is_ipv4, first, _)| (is_ipv4, first) <= start);
        self.0[..count]
            .last()
            .is_some_and(|&(is_ipv4, _, last)| is_ipv4 == range.is_ipv4() && range.last <= last)
    }
}

impl FromIterator<Cidr> for CidrSet {
    fn from_iter<I: IntoIterator<Item = Cidr>>(ranges: I) -> Self {
        let mut intervals: Vec<_> =
            ranges.into_iter().map(|range| (range.is_ipv4(), range.first, range.last)).collect();
        intervals.sort_unstable();
        intervals.dedup_by(|(is_ipv4, first, last), (was_ipv4, _, end)| {
            let touches = is_ipv4 == was_ipv4 && *first <= end.saturating_add(1);
            if touches {
                *end = (*end).max(*last);
            }
            touches
        });
        Self(intervals)
    }
}

impl fmt::Display for Cidr {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let address = self.ipv4().map_or(IpAddr::V6(Ipv6Addr::from_bits(self.first)), IpAddr::V4);
        write!(f, "{address}/{}", self.prefix_length())
    }
}

/// A field that holds a CIDR. Comparisons are skipped if either side is unset or malformed.
#[derive(Clone, Copy)]
pub(super) struct CidrField<'a> {
    pub field: ShootField<'a>,
    pub cidr: Option<Cidr>,
}

impl<'a> CidrField<'a> {
    pub(crate) fn new(field: ShootField<'a>) -> Self {
        let cidr = field.collector.isolate(|| field.optional_text().and_then(Cidr::parse));
        Self { field, cidr }
    }

    pub(crate) fn require_valid(&self) {
        self.field.collector.isolate(|| match self.cidr {
            None => self.field.invalid(Malformed, "must be a CIDR such as `10.250.0.0/16`"),
            Some(cidr) if cidr.has_host_bits => self
                .field
                .invalid(Malformed, "must not have host bits set")
                .help(format!("the network address is `{cidr}`")),
            Some(_) => ViolationHandle::default(),
        });
    }

    pub(crate) fn require_within(&self, outer: &CidrField<'_>) -> ViolationHandle<'a> {
        self.compare(outer, "is not contained in", |inner, outer| !outer.contains(inner))
    }

    pub(crate) fn require_disjoint(&self, other: &CidrField<'_>) -> ViolationHandle<'a> {
        self.compare(other, "overlaps", Cidr::overlaps)
    }

    /// Requires that an update at most enlarges the range.
    pub(crate) fn require_superset_of(&self, old: &CidrField<'_>) -> ViolationHandle<'a> {
        self.compare(old, "must contain the previous", |new, old| !new.contains(old))
    }

    fn compare(
        &self,
        other: &CidrField<'_>,
        relation: &str,
        fails: fn(Cidr, Cidr) -> bool,
    ) -> ViolationHandle<'a> {
        match self.cidr.zip(other.cidr) {
            Some((left, right)) if fails(left, right) => {
                let predicate = format!("({left}) {relation} {} ({right})", other.field.label());
                self.field.invalid(Network, predicate).related(other.field, "the other range")
            }
            _ => ViolationHandle::default(),
        }
    }
}

/// Finds overlapping subnets without comparing every pair. Holds the outermost ranges, sorted.
#[derive(Default)]
pub(super) struct DisjointRanges<'a>(Vec<(Cidr, ShootField<'a>)>);

impl<'a> DisjointRanges<'a> {
    /// Adds a subnet, and reports it if it overlaps an earlier one.
    pub(crate) fn insert(&mut self, subnet: &CidrField<'a>) {
        let Some(cidr) = subnet.cidr else { return };
        let family = cidr.is_ipv4();
        let start = self
            .0
            .partition_point(|(other, _)| (other.is_ipv4(), other.last) < (family, cidr.first));
        let end = self
            .0
            .partition_point(|(other, _)| (other.is_ipv4(), other.first) <= (family, cidr.last));
        if let Some(&(earlier, field)) = self.0[start..end].first() {
            subnet.require_disjoint(&CidrField { field, cidr: Some(earlier) });
            if earlier.contains(cidr) {
                return;
            }
            self.0.drain(start..end);
        }
        self.0.insert(start, (cidr, subnet.field));
    }
}
