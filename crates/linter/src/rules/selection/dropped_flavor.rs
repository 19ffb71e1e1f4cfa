use cpcap_analysis::messages::flavors::describe_incompatibility;
use cpcap_base::model::lifecycle::Classification;
use cpcap_gardener::capability::SelectionOutcome;
use cpcap_gardener::flavor_map::succession::{
    FlavorTransition, Succession, TransitionCause, compare_with_predecessor, have_same_major,
};
use cpcap_gardener::matching::IndexedImageVersion;

use crate::rules::{FindingBuilder, ProfileView, Reporter, messages};

use super::classes::{ProfileClasses, classify_version, has_known_architectures, is_readable};
use super::names;
use super::projects::format_with_owners;

rule! {
    name: "selection/dropped-flavor",
    summary: "Machine types lose their flavor in an image version, although its major version stays the same.",
    since: "1.1.0",
    origin: Selection,
    severity: Warning,
    verdict: Mistake(WrongImage),
    check: Effective(check),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let Some(matcher) = view.matcher.filter(|matcher| matcher.version_classes() > 1) else {
        return;
    };
    let classes = if !view.vocabulary.is_empty() {
        ProfileClasses::without_workers(view)
    } else if has_known_architectures(view) && is_readable(view) {
        ProfileClasses::new(view)
    } else {
        None
    };
    let Some(classes) = classes else {
        return;
    };
    let succession = Succession::new(matcher, matcher.versions().iter());
    for class in classes.versions() {
        // `selection/version-without-machine-type` reports a version that fits nothing.
        if !classes.machines().iter().any(|machine| classes.are_compatible(machine, class)) {
            continue;
        }
        for version in class.members() {
            if version.version.is_inherited()
                || classify_version(view, version) == Classification::Deprecated
            {
                continue;
            }
            let predecessor = succession.find_predecessor(version).filter(|predecessor| {
                predecessor.class != version.class
                    && have_same_major(predecessor, version)
                    && is_valid(&classes, predecessor)
                    && is_valid(&classes, version)
            });
            if let Some(report) =
                predecessor.and_then(|other| report(view, &classes, other, version))
            {
                reporter.report(report);
            }
        }
    }
}

/// Other rules report invalid flavors, and the versions that lack the mandatory ones.
fn is_valid(classes: &ProfileClasses<'_>, version: &IndexedImageVersion<'_, '_>) -> bool {
    !classes.matcher.vocabulary().lacks_flavors(version.version)
        && (0..version.flavors.len()).all(|flavor| classes.is_valid_flavor(version, flavor))
}

/// Moving to a new or a deliberately edited flavor is an ordinary step.
fn is_implausible<'a>(
    classes: &ProfileClasses<'a>,
    version: &IndexedImageVersion<'a, 'a>,
    transition: &FlavorTransition,
) -> bool {
    let matcher = classes.matcher;
    match (&transition.from, &transition.to, &transition.cause) {
        (None, ..) => false,
        (_, None, _) | (_, _, TransitionCause::MissingFlavor) => true,
        // If no machine type is left for their flavor, `selection/unreachable-flavor` reports it.
        (Some(from), _, TransitionCause::OmittedCapability(..)) => {
            classes.machines().iter().any(|machine| {
                matches!(*matcher.preferred_flavor(machine.first, version),
                SelectionOutcome::One(flavor) if matcher.flavor_name(version, flavor) == from)
            })
        }
        (_, _, TransitionCause::EditedFlavor | TransitionCause::NewFlavor) => false,
    }
}

fn report<'a>(
    view: &ProfileView<'_>,
    classes: &ProfileClasses<'a>,
    predecessor: &IndexedImageVersion<'a, 'a>,
    version: &IndexedImageVersion<'a, 'a>,
) -> Option<FindingBuilder> {
    let mut transitions = compare_with_predecessor(classes.matcher, predecessor, version);
    transitions.retain(|(transition, _)| is_implausible(classes, version, transition));
    let (first, _) = transitions.first()?;
    let noun = if classes.matcher.vocabulary().is_empty() { "architecture" } else { "flavor" };
    let clauses = transitions.iter().map(|(transition, machine_classes)| {
        let members = classes.machines_of(machine_classes);
        let machines = format_with_owners(view, &members);
        let from = messages::quoted(transition.from.as_deref().unwrap_or_default());
        match (&transition.to, members.first()) {
            (None, Some(machine)) if !classes.matcher.vocabulary().is_empty() => {
                let reason = classes.matcher.explain_incompatibility(machine, version);
                format!("does not run on {machines}: {}", describe_incompatibility(&reason))
            }
            (None, _) => format!("lacks the {noun} {from}, so {machines} cannot use it"),
            (Some(to), _) => {
                format!("gives {machines} the flavor {} instead of {from}", messages::quoted(to))
            }
        }
    });
    let earlier = messages::quoted(*predecessor.version.version());
    let message = format!(
        "unlike {earlier}, {} {}",
        names::format_versions(&[version]),
        messages::truncate_list(clauses, 2, "and ").join("; "),
    );
    let report =
        FindingBuilder::new(version.version.version().span, names::version_path(version), message)
            .value(*version.version.version())
            .also(predecessor.version.version().span, "the version that it follows");
    Some(match &first.cause {
        TransitionCause::OmittedCapability(flavor, capability) => {
            let capability = messages::quoted(capability);
            report
                .also(
                    names::flavor_span(version, *flavor),
                    format!("this flavor omits {capability}"),
                )
                .help(format!(
                    "set {capability} as in {earlier}; a flavor that omits it claims every value"
                ))
        }
        _ if first.to.is_some() => report.help(format!(
            "add the {noun} as in {earlier}. If the other one replaces it on purpose, suppress this \
             finding"
        )),
        _ => report.help(format!(
            "add the {noun} as in {earlier}. If support ends on purpose, suppress this finding"
        )),
    })
}
