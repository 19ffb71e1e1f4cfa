//! The Shoot webhooks of the AWS, Azure, GCP and OpenStack extensions.

mod aws;
mod azure;
mod decoding;
mod gcp;
mod openstack;
mod shared;

use super::context::ValidationContext;
use super::violation::ValidationPhase;

pub use decoding::{ShootConfigType, shoot_config_types};

/// Returns whether the webhook stops before it checks images and profile constraints.
pub(super) fn run_webhooks(context: &ValidationContext<'_, '_>) -> bool {
    let provider = context.request.provider.unwrap_or_default();
    let validate = match provider {
        "aws" => aws::validate,
        "azure" => azure::validate,
        "gcp" => gcp::validate,
        "openstack" => openstack::validate,
        _ => return false,
    };
    if context.new.is_workerless() {
        return false;
    }
    context.collector.begin(ValidationPhase::ProviderValidation);
    decoding::decode_configs(context, provider).is_none_or(|configs| validate(context, &configs))
}
