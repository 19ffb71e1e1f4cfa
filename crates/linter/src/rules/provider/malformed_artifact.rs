use std::collections::{BTreeSet, HashMap};

use cpcap_base::model::cursor::Spanned;
use cpcap_base::yaml::template;
use cpcap_gardener::provider::config::ProviderVersion;
use cpcap_gardener::provider::lookup::cloud_syntax::find_syntax_error;
use cpcap_gardener::provider::lookup::references::list_references;
use cpcap_gardener::provider::lookup::syntax::{ReferenceSyntax, find_defect, is_example};

use crate::rules::provider::entry_path;
use crate::rules::{FindingBuilder, ProviderConfigView, Reporter, messages};

rule! {
    name: "provider/malformed-artifact",
    summary: "A reference cannot be a provider image, or is shaped unlike the others.",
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
        let syntax = ReferenceSyntax::new(view.provided.provider.name, field);
        let values: Vec<_> =
            view.entries().map(|(_, _, entry)| list_values(view, entry, field)).collect();
        let outliers = find_outliers(view, field, &values, syntax);
        for ((position, image, entry), values) in view.entries().zip(values) {
            for value in values {
                // Documentation writes `<image-id>`, which stands out only among real references.
                let defect = match find_defect(*value, syntax) {
                    Some(_) if value.contains('<') => None,
                    defect => defect,
                };
                let problem = defect
                    .or_else(|| outliers.get(*value).map(String::as_str))
                    .or_else(|| find_syntax_error(syntax, *value));
                let Some(problem) = problem else {
                    continue;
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

/// Returns the `own` values of `field` that lack the shape of the others, each with that difference. The
/// references of a parent count too.
fn find_outliers<'a>(
    view: &ProviderConfigView<'a>,
    field: &str,
    own: &[Vec<Spanned<&'a str>>],
    syntax: ReferenceSyntax,
) -> HashMap<&'a str, String> {
    let list = |entry| list_values(view, entry, field).into_iter().map(|value| value.value);
    // A child has few references, and the search among those of its parent mostly ends early.
    let values = || view.artifacts.config.entries().flat_map(|(_, _, entry)| list(entry));
    let is_literal =
        |value: &&str| !is_example(value) && !value.contains("${") && template(value).is_none();
    let mut outliers = HashMap::new();
    for shape in syntax.shapes() {
        let own = own.iter().flatten().map(|value| value.value);
        let lacking: Vec<&str> = own.filter(|value| !(shape.matches)(value)).collect();
        let Some(&first) = lacking.first() else { continue };
        if values().filter(|value| (shape.matches)(value)).nth(MIN_PEERS - 1).is_none() {
            continue;
        }
        let is_alone = values().all(|value| value == first || (shape.matches)(value));
        if is_alone || shape.is_required {
            let others = if is_alone { "all others" } else { "other references" };
            for value in lacking.into_iter().filter(is_literal) {
                let describe = || format!("differs from {others}, which are {}", shape.plural);
                outliers.entry(value).or_insert_with(describe);
            }
        }
    }
    outliers
}
