//! CIDR parsing as in Go's `net.ParseCIDR`, and containment and overlap checks.

use std::fmt;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};

/// The range that most Seeds give to a Shoot without `networking.pods`.
pub(crate) const USUAL_POD_RANGE: &str = "100.96.0.0/11";
/// The same for `networking.services`.
pub(crate) const USUAL_SERVICE_RANGE: &str = "100.64.0.0/13";

/// An address range. IPv4 ranges are stored as IPv4-mapped addresses.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cidr {
    pub first: u128,
    pub last: u128,
    pub has_host_bits: bool,
}

impl Cidr {
    pub fn parse(text: &str) -> Option<Self> {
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

    pub fn prefix_length(self) -> u32 {
        (self.first ^ self.last).leading_zeros() - if self.is_ipv4() { 96 } else { 0 }
    }

    pub fn contains(self, other: Self) -> bool {
        self.is_ipv4() == other.is_ipv4() && self.first <= other.first && other.last <= self.last
    }

    /// A sort key with which a range precedes those that it contains.
    pub fn outermost_first(self) -> (u128, u128) {
        (self.first, !self.last)
    }

    pub(crate) fn overlaps(self, other: Self) -> bool {
        self.contains(other) || other.contains(self)
    }
}

/// The addresses of several ranges, as sorted intervals that do not touch each other.
pub struct CidrSet(Vec<(bool, u128, u128)>);

impl CidrSet {
    pub fn contains(&self, range: Cidr) -> bool {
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
