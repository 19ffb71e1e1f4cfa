use std::collections::BTreeSet;

use cpcap_base::message::Message;
use cpcap_base::model::cloudprofile::Capabilities;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::path::{FieldPath, Path};
use cpcap_gardener::capability::ARCHITECTURE;

use crate::rules::{AdmissionView, FindingBuilder, Reporter, messages, walk};

rule! {
    name: "namespaced/lost-capabilities",
    summary: "A NamespacedCloudProfile uses capabilities, but its parent defines none.",
    since: "0.1.0",
    origin: Selection,
    severity: Warning,
    verdict: Mistake(WrongImage),
    check: Admission(check),
}

/// Maximum number of capabilities listed.
const NAMED: usize = 3;

fn check<'t>(view: &AdmissionView<'t>, reporter: &mut Reporter<'_>) {
    let Some(family) = view.family.as_ref().filter(|family| family.parent.vocabulary.is_empty())
    else {
        return;
    };
    let profile = &view.own.prepared.profile;
    let mut dropped: Vec<(Spanned<&str>, FieldPath)> = Vec::new();
    let mut collect = |path: &Path<'_>, capabilities: &Capabilities<'t>| {
        let names = capabilities.iter().map(|capability| capability.name);
        let names = names.filter(|name| **name != ARCHITECTURE);
        dropped.extend(names.map(|name| (name, FieldPath::from(path))));
    };
    walk::capability_flavors(profile, |path, flavor| collect(path, &flavor.capabilities));
    walk::machine_types(profile, |path, entry| {
        collect(&path.field("capabilities"), &entry.capabilities);
    });
    let Some((first, path)) = dropped.first() else {
        return;
    };
    let names: BTreeSet<&str> = dropped.iter().map(|(name, _)| name.value).collect();
    let verb = if names.len() == 1 { "is" } else { "are" };
    let parent = messages::quoted(*family.parent.item.object.meta.name);
    reporter.report(
        FindingBuilder::new(
            first.span,
            path,
            Message::new(format!(
                "{} {verb} dropped because the parent {parent} defines no capabilities",
                messages::quoted_short_list(names, NAMED)
            ))
            .explain("Images are matched to machine types by architecture only"),
        )
        .also(
            family.parent.item.object.meta.name.span.elsewhere(),
            "the parent has no `machineCapabilities`",
        )
        .help(format!(
            "define `architecture` and these capabilities in `spec.machineCapabilities` of \
             {parent} first, or use only `architectures` and `architecture` here"
        )),
    );
}
