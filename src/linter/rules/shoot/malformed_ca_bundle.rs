use crate::base::model::pem::CertificateFault;
use crate::linter::rules::FindingBuilder;
use crate::linter::rules::shoot::view::ErrorView;

rule!(
    "shoot/malformed-ca-bundle",
    Static,
    Error,
    Fault,
    "A worker pool's CA bundle does not start with a certificate."
);

pub(crate) fn report(view: &ErrorView<'_>, reason: &CertificateFault) -> FindingBuilder {
    let message = format!(
        "`caBundle` of {} does not start with a valid certificate: {reason}",
        view.describe_pool()
    );
    let help = "paste the complete PEM block, including the BEGIN and END lines, below \
         `caBundle: |` with uniform indentation";
    view.report(message).help(help)
}
