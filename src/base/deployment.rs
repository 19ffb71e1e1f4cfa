//! Describes where and how a set of manifests is deployed.

/// Where and how the manifests in a [`Sources`](crate::base::source::Sources) are deployed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Deployment {}
