//! Prints the answers of `cpcap match`, or the reason why there are none.

use std::io;

use cpcap_analysis::profile_errors::ErrorScope;
use cpcap_analysis::resolution::effective_profile::ProfileObjects;
use cpcap_host::Io;
use cpcap_ops::match_::{MatchError, MatchVerdict, ProfileMatch, require_known_names};
use cpcap_output::Document;
use cpcap_output::profile_order::order_parents_first;
use cpcap_output::views::match_::{self as view, ProfileViews};
use cpcap_output::views::projects::write_projects;
use cpcap_output::views::unknown::describe_error;

use super::answers::{MatchRun, ProfileAnswer, QueriedProfile};
use super::args::MatchFormat;

/// Says what the profiles cannot show. Returns `false` if a requested name is in none of them.
pub(super) fn check_requested_names<'a>(
    run: &MatchRun<'_, 'a>,
    queried: &[QueriedProfile<'a>],
    io: &mut Io<'_>,
) -> bool {
    for result in queried {
        if let Some(path) = &result.unreadable_images {
            let name = result.profile.name();
            io.complain(&format!("{name}: cannot read {path}; image references are omitted"));
        }
    }
    let lookups: Vec<_> = queried.iter().map(|result| &result.names).collect();
    match require_known_names(&lookups, run.options) {
        Ok(()) => return true,
        Err(MatchError::UnknownRegion(message)) => io.complain(&message),
        Err(MatchError::UnknownNames(messages)) => {
            messages.iter().for_each(|message| io.complain(message));
            if let [QueriedProfile { replacement: Some(replacement), .. }] = queried {
                io.complain(replacement);
            }
        }
    }
    // The requested entry may be one whose name is invalid.
    let cause = queried.iter().find_map(|result| {
        let errors = run.validated.errors_of(result.profile.item);
        errors.find(ErrorScope::has_uncertain_name).map(describe_error)
    });
    if let Some(cause) = cause {
        io.complain(&cause);
    }
    false
}

pub(super) fn print_answers<'a>(
    run: &MatchRun<'_, 'a>,
    answers: Vec<(ProfileObjects<'a>, ProfileAnswer)>,
    verdict: MatchVerdict,
    names_profile: bool,
    io: &mut Io<'_>,
) -> io::Result<()> {
    let text = match run.output.format {
        MatchFormat::Human if run.output.display.quiet => {
            let lines: Vec<_> =
                answers.into_iter().filter_map(|(_, answer)| answer.quiet).collect();
            view::render_quiet(&lines, names_profile)
        }
        MatchFormat::Human => io.render(join_texts(answers), false, run.output.display.color),
        MatchFormat::Json => return print_json(run, &answers, verdict, io),
    };
    io.stdout.write_all(text.as_bytes())
}

/// Puts each parent before its children, and the summaries of projects last.
fn join_texts(answers: Vec<(ProfileObjects<'_>, ProfileAnswer)>) -> Document {
    let mut out = Document::default();
    let mut projects = Vec::new();
    for (_, answer) in order_parents_first(answers, |(profile, _)| profile.name().into()) {
        if answer.project.is_none() && !out.is_empty() {
            out.blank();
        }
        out.append(answer.text);
        projects.extend(answer.project);
    }
    write_projects(projects, false, &mut out);
    out
}

fn print_json<'a>(
    run: &MatchRun<'_, 'a>,
    answers: &[(ProfileObjects<'a>, ProfileAnswer)],
    verdict: MatchVerdict,
    io: &mut Io<'_>,
) -> io::Result<()> {
    if let [(_, answer)] = answers
        && let Some(report) = &answer.json_report
    {
        io.stdout.write_all(report)?;
        return io.stdout.flush();
    }
    // The report starts with the verdict for all profiles, and can take megabytes for each of
    // hundreds of them. To bound memory, each is answered again when it is written.
    let views: ProfileViews<'_> = &|write| {
        for (profile, _) in answers {
            run.snapshot.with_merged(*profile, |profile| {
                let matched = ProfileMatch::new(profile, run.options, run.snapshot);
                write(&run.answer(&matched).to_mapped());
            });
        }
    };
    let is_compatible = verdict == MatchVerdict::Compatible;
    view::write_json(views, is_compatible, run.now, run.view_options, io.stdout)
}
