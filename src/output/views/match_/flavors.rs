//! The editor hover for one flavor of an image version.

use crate::analysis::messages::{artifacts, capabilities};
use crate::gardener::matching::Matcher;
use crate::output::views::match_::Look;
use crate::output::views::match_::pen::{Mark, Pen, item, machine_name, version_name};
use crate::output::{Document, Span, Style};

/// Lists the machine types that select a flavor, and those that prefer a different one.
pub(crate) fn flavor(
    matcher: &Matcher<'_, '_>,
    version: usize,
    flavor: usize,
    look: Look,
) -> Document {
    let printer = Pen { look };
    let mut out = Document::default();
    let image_version = &matcher.versions()[version];
    let written = image_version.version.capability_flavors.get(flavor);
    let heading = format!(
        "Flavor {flavor} of {} {}: {}",
        *image_version.image.name,
        version_name(matcher, version),
        written.map_or_else(String::new, |written| capabilities(&written.capabilities))
    );
    out.paragraph(0, Span::new(heading, Style::BOLD));
    let names = |machines: &[usize]| {
        let all = machines.iter().map(|at| machine_name(matcher, *at));
        printer.names(&all.collect::<Vec<_>>())
    };
    let found = matcher.flavor_use(image_version, flavor);
    if !found.wins.is_empty() {
        let text = format!("selected for {}", names(&found.wins));
        item(&mut out, 2, Mark::Yes, &text);
    }
    for (tied, machines) in &found.ties {
        let (names, tie) = (names(machines), artifacts::tie(tied));
        if tied.contains(&flavor) {
            item(&mut out, 2, Mark::Beware, &format!("for {names}: {tie}"));
        } else {
            let text = format!("compatible with {names}, but other flavors are preferred: {tie}");
            item(&mut out, 2, Mark::Idle, &text);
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
        item(&mut out, 2, Mark::Idle, &text);
    }
    let may_win = |(tied, _): &(Vec<usize>, _)| tied.contains(&flavor);
    if found.wins.is_empty() && !found.ties.iter().any(may_win) {
        let why = if found.loses.is_empty() && found.ties.is_empty() {
            "it is not compatible with any usable machine type"
        } else {
            artifacts::NEVER_PREFERRED
        };
        item(&mut out, 2, Mark::No, &format!("is never selected: {why}"));
    }
    out
}
