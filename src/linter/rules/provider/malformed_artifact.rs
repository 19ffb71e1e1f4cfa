use std::collections::BTreeSet;

use crate::base::model::cursor::Spanned;
use crate::base::yaml::template;
use crate::gardener::provider::config::ProviderVersion;
use crate::gardener::provider::lookup::references::list_references;
use crate::gardener::provider::lookup::syntax::{SHAPES, find_defect, is_example, is_name};
use crate::linter::rules::provider::entry_path;
use crate::linter::rules::{FindingBuilder, ProviderConfigView, Reporter, messages};

rule! {
    name: "provider/malformed-artifact",
    summary: "A reference cannot be a provider image, or is shaped unlike all others.",
    since: "1.1.0",
    origin: Design,
    severity: Warning,
    verdict: Mistake(Unusable),
    check: Provided(check),
}

/// Fewer references do not establish a shape.
const MIN_PEERS: usize = 3;

fn check(view: &ProviderConfigView<'_>, reporter: &mut Reporter<'_>) {
    let fields = &view.provided.provider.fields;
    let names: BTreeSet<&str> = fields.references.iter().copied().chain(fields.in_region).collect();
    for field in names {
        let is_name = is_name(field, fields.in_region.is_some());
        let outliers = if is_name { Vec::new() } else { find_outliers(view, field) };
        for (position, image, entry) in view.entries() {
            for value in list_values(view, entry, field) {
                // Documentation writes `<image-id>`, which stands out only among real references.
                let defect = find_defect(*value, is_name).filter(|_| !value.contains('<'));
                let problem = match (defect, outliers.iter().find(|(other, _)| *other == *value)) {
                    (Some(defect), _) => defect.to_owned(),
                    (None, Some((_, shape))) => {
                        format!("differs from all others, which are {shape}")
                    }
                    (None, None) => continue,
                };
                let summary = format!("provider image {} {problem}", messages::quoted(*value));
                let version =
                    messages::quoted(&messages::image_version(*image.name, *entry.version));
                let message =
                    format!("{summary}, so creating a machine with {version} probably fails");
                reporter.report(
                    FindingBuilder::new(value.span, entry_path(position), message)
                        .summary(summary)
                        .value(*value)
                        .help("copy the reference again from the image's publisher"),
                );
            }
        }
    }
}

/// Lists the references in one `field` of an entry, unless they are empty.
fn list_values<'a>(
    view: &ProviderConfigView<'a>,
    entry: &ProviderVersion<'a>,
    field: &str,
) -> Vec<Spanned<&'a str>> {
    let references = list_references(&view.provided.provider.fields, view.vocabulary, entry);
    references.into_iter().filter(|used| used.field == field).map(|used| used.artifact).collect()
}

/// Returns each value of `field` that alone lacks a shape, with the name of that shape. The
/// references of a parent count too.
fn find_outliers<'a>(view: &ProviderConfigView<'a>, field: &str) -> Vec<(&'a str, &'static str)> {
    let list = |entry| list_values(view, entry, field).into_iter().map(|value| value.value);
    let own: Vec<&str> = view.entries().flat_map(|(_, _, entry)| list(entry)).collect();
    // A child has few references, and the search among those of its parent mostly ends early.
    let values = || view.artifacts.config.entries().flat_map(|(_, _, entry)| list(entry));
    let outliers = SHAPES.iter().filter_map(|shape| {
        let first = *own.iter().find(|value| !(shape.matches)(value))?;
        let is_outlier = values().all(|value| value == first || (shape.matches)(value))
            && values().filter(|value| *value != first).count() >= MIN_PEERS
            && !is_example(first)
            && !first.contains("${")
            && template(first).is_none();
        is_outlier.then_some((first, shape.plural))
    });
    outliers.collect()
}
