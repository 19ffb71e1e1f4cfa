use cpcap_base::finding::MissingInput;
use cpcap_base::model::object::ObjectKind;

use crate::rules::shoot::unknown_profile::{report_nonexistent, suggest_input};
use crate::rules::{AdmissionView, FindingBuilder, Reporter, edit, messages};

// It is an admission error only if the cluster was read, because the parent may exist there.
rule! {
    name: "namespaced/unknown-parent",
    summary: "A NamespacedCloudProfile's parent is not in the input.",
    since: "0.1.0",
    origin: Input,
    severity: Warning,
    verdict: Gap(MissingProfile),
    check: Admission(check),
}

fn check(view: &AdmissionView<'_>, reporter: &mut Reporter<'_>) {
    let name = view.own.child.parent.name;
    // Without a name there is nothing to look for.
    if view.parent.is_some() || name.is_empty() {
        return;
    }
    let kind = ObjectKind::CloudProfile.as_str();
    let near = view
        .known
        .and_then(|known| known.get(messages::closest_match(*name, known.keys().copied())?));
    let names = view.known.into_iter().flat_map(|known| known.keys().copied());
    let did_you_mean = messages::did_you_mean(messages::closest_matches(*name, names));
    let path = "spec.parent.name";
    let (report, advice) = if view.own.settings.listed_profiles.covers(ObjectKind::CloudProfile, "")
    {
        report_nonexistent(ObjectKind::CloudProfile, name, path)
    } else {
        let message = format!(
            "the parent {kind} {} is not in the input, so cpcap did not check overrides, \
             capabilities or the merged result",
            messages::quoted(*name)
        );
        let report = FindingBuilder::new(name.span, path, message).value(*name);
        (report, suggest_input(ObjectKind::CloudProfile))
    };
    let report = report.help(format!("{did_you_mean}{advice}"));
    let intended =
        view.known.and_then(|known| messages::unique_closest_match(*name, known.keys().copied()));
    let report = edit::propose_reference(report, view.own.item.text, name, intended);
    reporter.report(match near {
        Some(near) => report.also_in(near.name_at(), format!("similarly named {kind}")),
        None => report
            .missing_input(MissingInput::Profile(ObjectKind::CloudProfile, (*name).to_owned())),
    });
}
