//! Decided by [`cpcap_gardener::shoot::statics::settings::validate`].

use cpcap_base::model::pem::CertificateFault;

use crate::rules::FindingBuilder;
use crate::rules::shoot::view::ErrorView;

rule! {
    name: "shoot/malformed-ca-bundle",
    summary: "A worker pool's CA bundle does not start with a certificate.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: ShootError,
}

pub(crate) fn report(view: &ErrorView<'_>, reason: &CertificateFault) -> FindingBuilder {
    let message = format!(
        "`caBundle` of {} does not start with a valid certificate: {reason}",
        view.describe_pool()
    );
    let help = "paste the complete PEM block, including the BEGIN and END lines, below \
         `caBundle: |` with uniform indentation";
    view.report(message).help(help)
}
