use std::collections::BTreeSet;

use cpcap_gardener::capability::architecture;

use crate::rules::{FindingBuilder, ProfileView, Reporter, messages, walk};

rule! {
    name: "capability/incomplete-architectures",
    summary: "A flavor's architecture is missing from the image version's `architectures` field.",
    since: "0.1.0",
    origin: Documented,
    severity: Warning,
    verdict: Remark,
    check: Effective(check),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    if view.vocabulary.is_empty() {
        return;
    }
    walk::image_versions(view, |path, image, version| {
        // The parent has the finding.
        if version.architectures.span.is_elsewhere() {
            return;
        }
        let listed: BTreeSet<&str> =
            version.architectures.iter().map(|value| value.value).collect();
        let supported: BTreeSet<&str> = architecture::list_for_flavors(version, view.vocabulary)
            .iter()
            .map(|value| value.value)
            .collect();
        // `capability/conflicting-architectures` reports extra architectures.
        if listed.is_empty()
            || version.capability_flavors.is_empty()
            || !listed.is_subset(&supported)
        {
            return;
        }
        let missing: Vec<&str> = supported.difference(&listed).copied().collect();
        let [first, ..] = missing.as_slice() else {
            return;
        };
        let message = format!(
            "`architectures` of version {} of image {} omits {}, which the version's flavors \
             support. The API server accepts this, but clients that read the legacy field miss \
             {}",
            messages::quoted(*version.version()),
            messages::quoted(image),
            messages::quoted_list(missing.iter().copied()),
            messages::quoted(first)
        );
        reporter.report(
            FindingBuilder::new(version.architectures.span, path.field("architectures"), message)
                .also(version.capability_flavors.span, "the flavors are listed here")
                .help(
                    "remove `architectures`, which the API server derives from the flavors, or add \
                 the missing architectures",
                ),
        );
    });
}
