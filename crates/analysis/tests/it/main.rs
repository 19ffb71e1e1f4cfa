//! Tests of Gardener's behaviour on decoded manifests.
#![allow(unreachable_pub, reason = "a binary exports nothing")]
#![allow(clippy::unwrap_used)]

mod legacy_equivalence;
mod providers;
