//! An addon that the next maintenance window turns off.

use crate::shoot::validation::cleanup::disallows_nginx;
use crate::shoot::validation::context::ValidationContext;
use crate::shoot::validation::general::is_nginx_new;
use crate::shoot::validation::violation::ViolationKind::Disallowed;

pub(super) fn check_nginx_ingress(context: &ValidationContext<'_, '_>) {
    if !disallows_nginx(context.request.deployment) {
        return;
    }
    let shoot = &context.new;
    let enabled = shoot.spec.get("addons.nginxIngress.enabled");
    let is_rejected = shoot.is_workerless() || shoot.version.at_least(35) || is_nginx_new(context);
    if enabled.is_true() && !is_rejected {
        enabled
            .flag(
                Disallowed,
                "is turned off in the next maintenance window, which uninstalls nginx-ingress",
            )
            .help("deploy your own ingress controller, and then remove the addon");
    }
}
