//! Validates the fields that hold a CIDR, and how their ranges relate.

use super::field::{ShootField, ViolationHandle};
use super::violation::ViolationKind::{Malformed, Network};
use crate::cidr::Cidr;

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
