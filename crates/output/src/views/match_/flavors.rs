//! The editor hover for one flavor of an image version.

use cpcap_analysis::messages::answers::describe_answer;
use cpcap_analysis::messages::flavors::NEVER_PREFERRED;
use cpcap_base::grouping::group_by_key;
use cpcap_gardener::flavor_map::{Answer, FlavorMap};

use crate::views::match_::MatchDisplayOptions;
use crate::views::match_::printer::{MatchStatus, machine_name, version_name, write_status_line};
use crate::{Document, StyledText, TextStyle};

/// Lists the machine types that select a flavor, and those that prefer a different one.
pub fn render_flavor(
    map: &FlavorMap<'_, '_>,
    version: usize,
    flavor: usize,
    options: MatchDisplayOptions,
) -> Document {
    let mut out = Document::default();
    let matcher = map.matcher;
    let image_version = &matcher.versions()[version];
    let heading = format!(
        "Flavor {} of {} {}",
        matcher.flavor_name(image_version, flavor),
        *image_version.image.name,
        version_name(matcher, version),
    );
    out.paragraph(0, StyledText::new(heading, TextStyle::BOLD));
    let names = |machines: &[usize]| {
        let names = machines.iter().map(|index| machine_name(matcher, *index));
        options.join_names(&names.collect::<Vec<_>>())
    };
    let usage = matcher.flavor_use(image_version, flavor);
    let find_conflict = |index: usize| {
        let answer = map.answer(&matcher.machines()[index], version);
        matches!(answer, Answer::Doubtful(_)).then_some(answer)
    };
    for (conflict, machines) in
        group_by_key(usage.wins.iter().map(|index| (find_conflict(*index), *index)))
    {
        let text = format!("selected for {}", names(&machines));
        match conflict {
            Some(answer) => {
                let text = format!("{text}, but {}", describe_answer(&answer));
                write_status_line(&mut out, 2, MatchStatus::Caveat, &text);
            }
            None => write_status_line(&mut out, 2, MatchStatus::Yes, &text),
        }
    }
    for (tied, machines) in &usage.ties {
        let names = names(machines);
        let tie = describe_answer(&Answer::Ambiguous(map.build_tie(version, tied)));
        if tied.contains(&flavor) {
            let text = format!("for {names}: {tie}");
            write_status_line(&mut out, 2, MatchStatus::Caveat, &text);
        } else {
            let text = format!("compatible with {names}, but other flavors are preferred: {tie}");
            write_status_line(&mut out, 2, MatchStatus::Inactive, &text);
        }
    }
    for loss in &usage.loses {
        let because = loss.deciding.map_or_else(String::new, |bit| {
            format!(" because it lists the preferred value {} of {}", bit.value, bit.capability)
        });
        let text = format!(
            "compatible with {}, but flavor {} is selected{because}",
            names(&loss.machines),
            matcher.flavor_name(image_version, loss.winner)
        );
        write_status_line(&mut out, 2, MatchStatus::Inactive, &text);
    }
    let may_win = |(tied, _): &(Vec<usize>, _)| tied.contains(&flavor);
    if usage.wins.is_empty() && !usage.ties.iter().any(may_win) {
        let reason = if usage.loses.is_empty() && usage.ties.is_empty() {
            "it is not compatible with any usable machine type"
        } else {
            NEVER_PREFERRED
        };
        let text = format!("is never selected: {reason}");
        write_status_line(&mut out, 2, MatchStatus::No, &text);
    }
    out
}
