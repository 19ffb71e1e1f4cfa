//! The editor hover for one flavor of an image version.

use crate::analysis::messages::{artifacts, format_capabilities};
use crate::gardener::matching::Matcher;
use crate::output::views::match_::MatchDisplayOptions;
use crate::output::views::match_::printer::{
    MatchPrinter, MatchStatus, machine_name, version_name, write_status_line,
};
use crate::output::{Document, StyledText, TextStyle};

/// Lists the machine types that select a flavor, and those that prefer a different one.
pub(crate) fn flavor(
    matcher: &Matcher<'_, '_>,
    version: usize,
    flavor: usize,
    options: MatchDisplayOptions,
) -> Document {
    let printer = MatchPrinter { look: options };
    let mut out = Document::default();
    let image_version = &matcher.versions()[version];
    let written = image_version.version.capability_flavors.get(flavor);
    let heading = format!(
        "Flavor {flavor} of {} {}: {}",
        *image_version.image.name,
        version_name(matcher, version),
        written.map_or_else(String::new, |written| format_capabilities(
            &written.capabilities
        ))
    );
    out.paragraph(0, StyledText::new(heading, TextStyle::BOLD));
    let names = |machines: &[usize]| {
        let all = machines.iter().map(|at| machine_name(matcher, *at));
        printer.names(&all.collect::<Vec<_>>())
    };
    let found = matcher.flavor_use(image_version, flavor);
    if !found.wins.is_empty() {
        let text = format!("selected for {}", names(&found.wins));
        write_status_line(&mut out, 2, MatchStatus::Yes, &text);
    }
    for (tied, machines) in &found.ties {
        let (names, tie) = (names(machines), artifacts::describe_ambiguity(tied));
        if tied.contains(&flavor) {
            write_status_line(
                &mut out,
                2,
                MatchStatus::Beware,
                &format!("for {names}: {tie}"),
            );
        } else {
            let text = format!("compatible with {names}, but other flavors are preferred: {tie}");
            write_status_line(&mut out, 2, MatchStatus::Idle, &text);
        }
    }
    for lost in &found.loses {
        let because = lost.deciding.map_or_else(String::new, |bit| {
            format!(
                " because it lists the preferred value {} of {}",
                bit.value, bit.capability
            )
        });
        let text = format!(
            "compatible with {}, but flavor {} is selected{because}",
            names(&lost.machines),
            lost.winner
        );
        write_status_line(&mut out, 2, MatchStatus::Idle, &text);
    }
    let may_win = |(tied, _): &(Vec<usize>, _)| tied.contains(&flavor);
    if found.wins.is_empty() && !found.ties.iter().any(may_win) {
        let why = if found.loses.is_empty() && found.ties.is_empty() {
            "it is not compatible with any usable machine type"
        } else {
            artifacts::NEVER_PREFERRED
        };
        write_status_line(
            &mut out,
            2,
            MatchStatus::No,
            &format!("is never selected: {why}"),
        );
    }
    out
}
