use crate::base::model::cloudprofile::Capabilities;
use crate::base::model::cursor::Spanned;
use crate::base::model::path::{FieldPath, Path};
use crate::check::rules::{AdmissionView, FindingBuilder, Reporter, messages, walk};
use crate::gardener::capability::ARCHITECTURE;

rule!(
    "namespaced/lost-capabilities",
    Selection,
    Warning,
    Admission(check),
    "A NamespacedCloudProfile uses capabilities, but its parent defines none."
);

/// Maximum number of capabilities listed.
const NAMED: usize = 3;

fn check(view: &AdmissionView<'_>, reporter: &mut Reporter<'_>) {
    let Some(family) = view
        .family
        .as_ref()
        .filter(|family| family.parent.vocabulary.is_empty())
    else {
        return;
    };
    let profile = &view.own.prepared.profile;
    let mut lost: Vec<(Spanned<&str>, FieldPath)> = Vec::new();
    walk::flavors(profile, |path, flavor| {
        lost.extend(without_architecture(&flavor.capabilities, path));
    });
    walk::machine_types(profile, |path, entry| {
        lost.extend(without_architecture(
            &entry.capabilities,
            &path.field("capabilities"),
        ));
    });
    let Some((first, path)) = lost.first() else {
        return;
    };
    let names: std::collections::BTreeSet<&str> = lost.iter().map(|(name, _)| name.value).collect();
    let parent = messages::quoted(*family.parent.item.object.meta.name);
    reporter.report(
        FindingBuilder::new(
            first.span,
            path,
            format!(
                "{} because the parent {parent} defines no capabilities. Images are matched to \
                 machine types by architecture only",
                if names.len() == 1 {
                    format!(
                        "{} is dropped",
                        messages::quoted_list(names.iter().copied())
                    )
                } else {
                    format!(
                        "{} are dropped",
                        messages::quoted_short_list(names.iter().copied(), NAMED)
                    )
                }
            ),
        )
        .also(
            family.parent.item.object.meta.name.span.elsewhere(),
            "the parent has no \
            `machineCapabilities`",
        )
        .help(format!(
            "define the capabilities in `spec.machineCapabilities` of {parent} first, or use \
             only `architectures` and `architecture` here"
        )),
    );
}

fn without_architecture<'a, 't>(
    entry: &'a Capabilities<'t>,
    path: &Path<'_>,
) -> impl Iterator<Item = (Spanned<&'t str>, FieldPath)> + use<'a, 't> {
    let path = FieldPath::from(path);
    entry
        .iter()
        .filter(|capability| *capability.name != ARCHITECTURE)
        .map(move |capability| (capability.name, path.clone()))
}
