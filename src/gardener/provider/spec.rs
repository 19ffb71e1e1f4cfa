//! Everything that cpcap knows about a provider. The released [`Provider`] cannot gain a field.

use super::Provider;
use super::lookup::syntax::ReferenceSyntax;
use super::machine_names::Scheme;
use super::node_rules::NodeRules;
use super::setting_lists::SettingList;
use super::subnets::NetworkLayout;

/// There are no defaults, so that the compiler lists what a new provider has to decide.
pub(crate) struct ProviderSpec {
    /// How the webhooks and controllers handle profiles.
    pub released: &'static Provider,
    /// Returns the syntax of an image reference, given the name of its field.
    pub reference_syntax: fn(&str) -> ReferenceSyntax,
    /// How the names of machine types state their hardware, if the cloud documents that.
    pub naming: Option<Scheme>,
    /// The lists in a profile's `providerConfig` besides its images. Edits to others are shown for review.
    pub lists: &'static [SettingList],
    /// Where an `InfrastructureConfig` has its subnets, if cpcap compares them.
    pub network: Option<NetworkLayout>,
    pub nodes: NodeRules,
}
