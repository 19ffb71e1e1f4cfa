use crate::base::model::pem::CertificateFault;
use crate::check::rules::{FindingBuilder, ShootView};
use crate::gardener::shoot::ShootError;

rule!(
    "shoot/malformed-ca-bundle",
    Static,
    Error,
    Fault,
    "A worker pool's CA bundle does not start with a certificate."
);

pub(in crate::check::rules) fn report(
    view: &ShootView<'_>,
    fault: &ShootError<'_>,
    why: &CertificateFault,
) -> FindingBuilder {
    let message = format!(
        "`caBundle` of {} does not start with a valid certificate: {why}",
        view.describe_pool(fault)
    );
    let help = "paste the complete PEM block, including the BEGIN and END lines, below \
         `caBundle: |` with uniform indentation";
    ShootView::report(fault, message).help(help)
}
