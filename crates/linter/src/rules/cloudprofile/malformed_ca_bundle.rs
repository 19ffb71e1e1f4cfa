use cpcap_base::finding::ErrorType;
use cpcap_base::model::pem::{CertificateFault, first_certificate};

use crate::rules::{FindingBuilder, ProfileView, Reporter, ValidatedPart};

rule! {
    name: "cloudprofile/malformed-ca-bundle",
    summary: "`spec.caBundle` does not begin with a certificate.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Spec(check),
    scope: Part,
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    if matches!(view.part, ValidatedPart::Additions(_) | ValidatedPart::Merged) {
        return;
    }
    let Some(bundle) = view.profile.ca_bundle.value else {
        return;
    };
    let Err(problem) = first_certificate(bundle) else {
        return;
    };
    let spec = view.spec();
    let message = format!("`caBundle` does not start with a valid certificate: {problem}");
    let report = FindingBuilder::new(view.profile.ca_bundle.span, spec.field("caBundle"), message)
        .error(ErrorType::Invalid);
    reporter.report(report.help(match problem {
        CertificateFault::NoPemBlock if bundle.is_empty() => {
            "paste the CA's PEM certificate below `caBundle: |`, or remove the field"
        }
        CertificateFault::NoPemBlock => {
            "paste the complete PEM block, including the BEGIN and END lines, below `caBundle: \
             |` with uniform indentation"
        }
        CertificateFault::NotCertificate(_) => {
            "put a block of type `CERTIFICATE` first; keys and certificate requests do not \
             belong here"
        }
        CertificateFault::NotX509(_) => {
            "export the certificate again; `openssl x509 -in FILE -noout -text` shows whether it \
             is readable"
        }
    }));
}
