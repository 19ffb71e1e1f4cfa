use cpcap_base::finding::ErrorType;
use cpcap_base::message::Message;
use cpcap_gardener::capability::{ARCHITECTURE, declared_values};

use crate::rules::{FindingBuilder, ProfileView, Reporter, messages, walk};

rule! {
    name: "capability/several-flavor-architectures",
    summary: "A flavor has more than one architecture.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Spec(check),
    scope: Part,
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    if view.vocabulary.is_empty() {
        return;
    }
    walk::capability_flavors(view, |path, flavor| {
        let values = declared_values(&flavor.capabilities, ARCHITECTURE);
        let [first, .., last] = values else {
            return;
        };
        let names = || values.iter().map(|value| value.value);
        reporter.report(
            FindingBuilder::new(
                first.span.to(last.span),
                path.field(ARCHITECTURE),
                Message::new("must not define more than one architecture within an image flavor")
                    .explain(format!(
                        "This flavor lists {}, but a provider image is built for one architecture",
                        messages::quoted_list(names())
                    ))
                    .summarize("an image flavor lists more than one architecture"),
            )
            .error(ErrorType::Invalid)
            .value(names().collect::<Vec<_>>().join(", "))
            .help(
                "split this flavor into one flavor per architecture, each with its own entry in \
                 `providerConfig`",
            ),
        );
    });
}
