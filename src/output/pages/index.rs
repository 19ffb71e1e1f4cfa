//! Builds the site of `cpcap report`: one page per profile, and an index with each profile's
//! status.

use std::collections::BTreeMap;

use maud::{Markup, html};
use sha2::{Digest, Sha256};

use crate::analysis::landscape::DecodedObject;
use crate::analysis::messages::pluralize;
use crate::analysis::uses::UsageIndex;
use crate::base::finding::{Finding, Severity};
use crate::base::model::natural::compare_naturally;
use crate::base::model::time::Time;
use crate::base::sanitize::{escape_line, escape_prose};
use crate::base::source::Sources;
use crate::check::lint::{FilteredCounts, LintOutcome, LintVerdict};
use crate::ops::maintain::VersionCalendar;
use crate::output::html::prose as text;
use crate::output::pages::profile::{PageFrame, ProfilePage, ProfilePageOptions};
use crate::output::pages::{PageSection, calendar, findings, profiles, render_page_with_parent};

/// The file name of the index page.
pub(crate) const INDEX: &str = "index.html";
/// Profile names are truncated to this length in file names.
const MAX_STEM_LENGTH: usize = 60;
/// The length of the hash suffix that makes file names unique.
const HASH_LENGTH: usize = 8;
/// File names that Windows reserves for devices.
const DEVICES: &[&str] = &["aux", "con", "nul", "prn"];
/// Reserved when followed by a digit.
const NUMBERED_DEVICES: &[&str] = &["com", "lpt"];

/// One profile in the report.
pub(crate) struct ReportedProfile<'r, 't> {
    pub item: &'r DecodedObject<'t>,
    pub page: ProfilePage<'t>,
    /// `None` if the profile could not be read.
    pub calendar: Option<VersionCalendar<'r>>,
    /// The reasons why the profile could not be fully validated.
    pub unknown: Vec<String>,
}

/// The contents of a report.
pub(crate) struct SiteContents<'r, 't> {
    pub entries: Vec<ReportedProfile<'r, 't>>,
    /// The lint results.
    pub outcome: &'r LintOutcome,
    pub uses: &'r UsageIndex<'r>,
    /// Error messages for other unreadable inputs.
    pub unread: &'r [String],
}

/// A profile's status, worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum ProfileStatus {
    Refused,
    NotKnown,
    Risky,
    Clean,
}

impl ProfileStatus {
    const ALL: [Self; 4] = [Self::Refused, Self::NotKnown, Self::Risky, Self::Clean];

    /// `found` holds the displayed findings, whose severity the configuration may have raised.
    fn of(entry: &ReportedProfile<'_, '_>, answer: &LintVerdict, found: &[&Finding]) -> Self {
        // A document that kubectl cannot parse never reaches the API server.
        if !entry.item.document.readable() {
            Self::NotKnown
        } else if answer.refused {
            Self::Refused
        } else if !entry.unknown.is_empty() {
            Self::NotKnown
        } else if answer.doubtful
            || found
                .iter()
                .any(|finding| finding.severity > Severity::Note)
        {
            Self::Risky
        } else {
            Self::Clean
        }
    }

    fn draw(self) -> Markup {
        let (class, text) = match self {
            Self::Refused => ("bold red", "✗ rejected"),
            Self::NotKnown => ("bold", "? unknown"),
            Self::Risky => ("bold yellow", "! risky"),
            Self::Clean => ("bold green", "✓ clean"),
        };
        html! { span class=(class) { (text) } }
    }

    fn meaning(self) -> &'static str {
        match self {
            Self::Refused => "The API server would reject the profile.",
            Self::NotKnown => {
                "The profile could not be fully validated, so the API server may reject it."
            }
            Self::Risky => {
                "The API server would accept the profile, but cpcap found errors or warnings."
            }
            Self::Clean => {
                "The API server would accept the profile, and cpcap found no errors or warnings."
            }
        }
    }
}

/// Returns the HTML of every page, by file name.
pub(crate) fn report(
    contents: SiteContents<'_, '_>,
    sources: &Sources,
    options: ProfilePageOptions<'_>,
) -> BTreeMap<String, String> {
    let SiteContents {
        entries,
        outcome,
        uses,
        unread,
    } = contents;
    let all = &outcome.findings;
    let mut others: Vec<Option<&Finding>> = all.iter().map(Some).collect();
    let names = file_names(&entries, sources);
    let mut rows: Vec<(ProfileStatus, String, Markup)> = Vec::new();
    let mut files = BTreeMap::new();
    for (entry, file) in entries.into_iter().zip(names) {
        let Some(answer) = outcome.answers.of(entry.item) else {
            continue;
        };
        let found: Vec<&Finding> = answer.findings.iter().map(|at| &all[*at]).collect();
        for at in &answer.findings {
            others[*at] = None;
        }
        let state = ProfileStatus::of(&entry, answer, &found);
        let counted = findings::summarize_counts(&found, answer.hidden);
        let shown = row(
            state,
            &entry,
            &found,
            (answer.hidden, outcome.summary.not_shown.warnings > 0),
            &file,
        );
        rows.push((state, entry.page.name().to_owned(), shown));
        let body = html! {
            p { (state.draw()) " " (state.meaning()) }
            @if !entry.unknown.is_empty() {
                ul { @for why in &entry.unknown { li { (text(&escape_prose(why))) } } }
            }
            (findings::list(&found, answer.hidden, sources))
        };
        let section = PageSection::new("findings", "Findings", body);
        let profile_uses = uses.of(entry.item);
        let calendar = entry.calendar.map(|timeline| {
            let body = calendar::draw(&timeline, profile_uses, 0, false);
            PageSection::new("calendar", "Calendar", body)
        });
        let start = PageFrame {
            up: Some((INDEX, "All profiles")),
            lead: counted,
            sections: vec![section],
            last: calendar.into_iter().collect(),
        };
        files.insert(file, profiles(vec![entry.page], start, options));
    }
    // Worst status first, then by name in natural order.
    rows.sort_by(|(a, name, _), (b, other, _)| {
        a.cmp(b).then_with(|| compare_naturally(name, other))
    });
    let others: Vec<&Finding> = others.into_iter().flatten().collect();
    let index = index(&rows, &others, outcome, unread, (sources, options.now));
    files.insert(INDEX.to_owned(), index);
    files
}

fn row(
    state: ProfileStatus,
    entry: &ReportedProfile<'_, '_>,
    found: &[&Finding],
    (hidden, hides_warnings): (FilteredCounts, bool),
    file: &str,
) -> Markup {
    let count_of = |severity: Severity| {
        found
            .iter()
            .filter(|finding| finding.severity == severity)
            .count()
    };
    let page = &entry.page;
    let sizes = page.sizes();
    let lowest_shown = match (hidden.not_shown, hides_warnings) {
        (0, _) => Severity::Note,
        (_, false) => Severity::Warning,
        (_, true) => Severity::Error,
    };
    let kept_back = findings::describe_hidden(hidden);
    html! {
        tr {
            th scope="row" { a href=(file) { (escape_line(page.name())) } }
            td.state {
                (state.draw())
                @if state == ProfileStatus::NotKnown {
                    @for why in &entry.unknown { " " small { (text(&escape_prose(why))) } }
                }
                @if !kept_back.is_empty() { " " small { (kept_back.join(", ")) } }
            }
            @for severity in Severity::ALL {
                @match count_of(severity) {
                    // Zero would be misleading next to findings that --level hides.
                    0 if severity < lowest_shown => td.number { "–" },
                    number => td.number { (number) },
                }
            }
            @match sizes {
                Some(sizes) => { @for size in sizes { td.number { (size) } } },
                None => { td.number { "–" } td.number { "–" } td.number { "–" } },
            }
            td.file { @for part in escape_line(page.place()).split_inclusive('/') { (part) wbr; } }
        }
    }
}

fn index(
    rows: &[(ProfileStatus, String, Markup)],
    others: &[&Finding],
    outcome: &LintOutcome,
    unread: &[String],
    (sources, now): (&Sources, Time),
) -> String {
    let headings = [
        "Errors",
        "Warnings",
        "Notes",
        "Machine types",
        "Image versions",
    ];
    let body = html! {
        div.scroll tabindex="0" {
            table.plain.index {
                thead {
                    tr {
                        th scope="col" { "Profile" }
                        th scope="col" { "Status" }
                        @for heading in headings { th.number scope="col" { (heading) } }
                        th.number scope="col" { "Ambiguous flavor matches" }
                        th scope="col" { "File" }
                    }
                }
                tbody { @for (_, _, row) in rows { (row) } }
            }
        }
        dl.list {
            @for state in ProfileStatus::ALL {
                dt { (state.draw()) }
                dd { (state.meaning()) }
            }
        }
    };
    let mut sections = Vec::new();
    if !unread.is_empty() {
        let body = html! { ul { @for why in unread { li { (text(&escape_prose(why))) } } } };
        sections.push(PageSection::new("unread", "Unreadable inputs", body));
    }
    sections.push(PageSection::new("profiles", "Profiles", body));
    if !others.is_empty() {
        let body = findings::list(others, FilteredCounts::default(), sources);
        sections.push(PageSection::new("others", "Other findings", body));
    }
    let all: Vec<&Finding> = outcome.findings.iter().collect();
    let lead = format!(
        "{} checked: {}; classifications as of {now}",
        pluralize(outcome.summary.files, "file"),
        findings::summarize_counts(&all, outcome.answers.hidden),
    );
    render_page_with_parent(
        "Profile report",
        &lead,
        None,
        &sections,
        &BTreeMap::<&str, ()>::new(),
    )
}

/// Derives a file name from each profile name, adding a hash if it would be unsafe or not unique.
fn file_names(entries: &[ReportedProfile<'_, '_>], sources: &Sources) -> Vec<String> {
    let plain: Vec<(String, bool)> = entries
        .iter()
        .map(|entry| safe_file_stem(entry.item.object.namespace(), *entry.item.object.meta.name))
        .collect();
    let mut numbers: BTreeMap<&str, usize> = BTreeMap::new();
    for (name, _) in &plain {
        *numbers.entry(name).or_default() += 1;
    }
    let name = |(entry, (name, whole)): (&ReportedProfile<'_, '_>, &(String, bool))| {
        if *whole && numbers.get(name.as_str()) == Some(&1) {
            return format!("{name}.html");
        }
        let (item, file) = (entry.item, sources.get(entry.item.file).name());
        let what = format!(
            "{file}\0{}\0{}\0{}\0{}",
            item.document.index,
            item.object.prefix,
            item.object.kind.as_str(),
            item.object.qualified()
        );
        let digest = Sha256::digest(what);
        let digits: String = digest.iter().map(|byte| format!("{byte:02x}")).collect();
        format!("{name}-{}.html", &digits[..HASH_LENGTH])
    };
    entries.iter().zip(&plain).map(name).collect()
}

/// Reduces a name to lowercase letters, digits, hyphens and dots. Also returns whether it is usable
/// without a hash.
fn safe_file_stem(namespace: &str, name: &str) -> (String, bool) {
    let whole = if namespace.is_empty() {
        name.to_owned()
    } else {
        format!("{namespace}--{name}")
    };
    let is_plain = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-' || c == '.';
    let plain: String = whole
        .chars()
        .take(MAX_STEM_LENGTH)
        .map(|c| if is_plain(c) { c } else { '-' })
        .collect();
    let plain = plain.trim_matches(['-', '.']);
    let stem = plain.split('.').next().unwrap_or_default();
    let numbered = |device: &&str| {
        stem.strip_prefix(*device)
            .is_some_and(|suffix| suffix.len() == 1)
    };
    if plain.is_empty() || DEVICES.contains(&stem) || NUMBERED_DEVICES.iter().any(numbered) {
        return (
            format!("profile-{plain}").trim_end_matches('-').to_owned(),
            false,
        );
    }
    // A name that already ends like a hash suffix could collide with a generated one.
    let (_, end) = plain.rsplit_once('-').unwrap_or_default();
    let has_digits = end.len() == HASH_LENGTH && end.chars().all(|c| c.is_ascii_hexdigit());
    let is_alone = plain == whole && plain != "index" && !has_digits;
    (plain.to_owned(), is_alone)
}
