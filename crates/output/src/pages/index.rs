//! Builds the site of `cpcap report`: one page per profile, and an index with each profile's
//! status.

use std::collections::{BTreeMap, HashMap};

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::messages::pluralize;
use cpcap_analysis::uses::UsageIndex;
use cpcap_base::finding::{Finding, Severity};
use cpcap_base::model::natural::compare_naturally;
use cpcap_base::model::time::Time;
use cpcap_base::sanitize::escape_line;
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::Sources;
use cpcap_linter::lint::{FilteredCounts, LintOutcome, LintVerdict};
use cpcap_ops::maintain::VersionCalendar;
use maud::{Markup, html};
use sha2::{Digest, Sha256};

use crate::add_landscape_to_title;
use crate::html::render_message;
use crate::pages::profile::{PageFrame, ProfilePage, ProfilePageOptions};
use crate::pages::{PageSection, calendar, findings, render_page, render_profiles_page};
use crate::profile_order::{Kinship, order_parents_first};

/// The file name of the index page.
pub const INDEX: &str = "index.html";
/// Profile names are truncated to this length in file names.
const MAX_STEM_LENGTH: usize = 60;
/// The length of the hash suffix that makes file names unique.
const HASH_LENGTH: usize = 8;
/// File names that Windows reserves for devices.
const DEVICES: &[&str] = &["aux", "con", "nul", "prn"];
/// Reserved when followed by a digit.
const NUMBERED_DEVICES: &[&str] = &["com", "lpt"];

/// One profile in the report.
pub struct ReportedProfile<'r, 't> {
    pub item: &'r DecodedObject<'t>,
    pub page: ProfilePage<'t>,
    /// `None` if the profile could not be read.
    pub calendar: Option<VersionCalendar<'r>>,
    /// The reasons why the profile could not be fully validated.
    pub unknown: Vec<String>,
}

/// What the pages of a report share.
#[derive(Clone, Copy)]
pub struct Site<'r> {
    /// The lint results.
    pub outcome: &'r LintOutcome,
    pub uses: &'r UsageIndex<'r>,
    pub sources: &'r Sources,
    pub options: ProfilePageOptions<'r>,
}

/// The line of a profile in the index.
pub struct IndexRow<'t> {
    status: ProfileStatus,
    name: String,
    kinship: Kinship<'t>,
    /// The positions of the findings on its page.
    findings: Vec<usize>,
    markup: Markup,
}

/// A profile's status, worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum ProfileStatus {
    Rejected,
    Unknown,
    Risky,
    Clean,
}

impl ProfileStatus {
    const ALL: [Self; 4] = [Self::Rejected, Self::Unknown, Self::Risky, Self::Clean];

    /// `shown` holds the displayed findings, whose severity the configuration may have raised.
    fn for_profile(
        entry: &ReportedProfile<'_, '_>,
        verdict: &LintVerdict,
        shown: &[&Finding],
    ) -> Self {
        // A document that kubectl cannot parse never reaches the API server.
        if !entry.item.document.readable() {
            Self::Unknown
        } else if verdict.refused {
            Self::Rejected
        } else if !entry.unknown.is_empty() {
            Self::Unknown
        } else if verdict.doubtful || shown.iter().any(|finding| finding.severity > Severity::Note)
        {
            Self::Risky
        } else {
            Self::Clean
        }
    }

    fn draw(self) -> Markup {
        let (class, text) = match self {
            Self::Rejected => ("bold red", "✗ rejected"),
            Self::Unknown => ("bold", "? unknown"),
            Self::Risky => ("bold yellow", "! risky"),
            Self::Clean => ("bold green", "✓ clean"),
        };
        html! { span class=(class) { (text) } }
    }

    fn meaning(self) -> &'static str {
        match self {
            Self::Rejected => "The API server would reject the profile.",
            Self::Unknown => {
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

impl Site<'_> {
    /// Returns the profile's line in the index, and the HTML of its page, which is named `file`.
    pub fn render_profile<'t>(
        self,
        entry: ReportedProfile<'_, 't>,
        verdict: &LintVerdict,
        file: &str,
    ) -> (IndexRow<'t>, String) {
        let Self { outcome, uses, sources, options } = self;
        let shown: Vec<&Finding> =
            verdict.findings.iter().map(|position| &outcome.findings[*position]).collect();
        let status = ProfileStatus::for_profile(&entry, verdict, &shown);
        let lead = findings::summarize_counts(&shown, verdict.hidden);
        let hides_warnings = outcome.summary.not_shown.warnings > 0;
        let markup = render_row(status, &entry, &shown, verdict.hidden, hides_warnings, file);
        let row = IndexRow {
            status,
            name: entry.page.name().to_owned(),
            kinship: entry.page.kinship,
            findings: verdict.findings.clone(),
            markup,
        };
        let body = html! {
            p { (status.draw()) " " (status.meaning()) }
            @if !entry.unknown.is_empty() {
                ul { @for reason in &entry.unknown { li { (render_message(reason)) } } }
            }
            (findings::render_findings(&shown, verdict.hidden, sources))
        };
        let section = PageSection::new("findings", "Findings", body);
        let profile_uses = uses.of(entry.item);
        let calendar = entry.calendar.map(|timeline| {
            let body = calendar::render_calendar(&timeline, profile_uses, 0, false);
            PageSection::new("calendar", "Calendar", body)
        });
        let start = PageFrame {
            parent: Some((INDEX, "All profiles")),
            lead,
            sections: vec![section],
            closing_sections: calendar.into_iter().collect(),
        };
        (row, render_profiles_page(vec![entry.page], start, sources, options))
    }

    /// `unread` has the error messages for the unreadable inputs.
    pub fn render_index(self, mut rows: Vec<IndexRow<'_>>, unread: &[String]) -> String {
        let mut others: Vec<Option<&Finding>> = self.outcome.findings.iter().map(Some).collect();
        for position in rows.iter().flat_map(|row| &row.findings) {
            others[*position] = None;
        }
        // The family with the worst status comes first.
        rows.stable_sort_by(|left, right| {
            left.status.cmp(&right.status).then_with(|| compare_naturally(&left.name, &right.name))
        });
        let rows = order_parents_first(rows, |row| row.kinship);
        let others: Vec<&Finding> = others.into_iter().flatten().collect();
        render_index(&rows, &others, self.outcome, unread, self.sources, self.options.now)
    }
}

fn render_row(
    status: ProfileStatus,
    entry: &ReportedProfile<'_, '_>,
    shown: &[&Finding],
    hidden: FilteredCounts,
    hides_warnings: bool,
    file: &str,
) -> Markup {
    let count_of =
        |severity: Severity| shown.iter().filter(|finding| finding.severity == severity).count();
    let page = &entry.page;
    let sizes = page.sizes();
    let lowest_shown = match (hidden.not_shown, hides_warnings) {
        (0, _) => Severity::Note,
        (_, false) => Severity::Warning,
        (_, true) => Severity::Error,
    };
    let hidden_notes = findings::describe_hidden(hidden);
    html! {
        tr {
            th scope="row" { a href=(file) { (escape_line(page.name())) } }
            td.state {
                (status.draw())
                @if status == ProfileStatus::Unknown {
                    @for reason in &entry.unknown { " " small { (render_message(reason)) } }
                }
                @if !hidden_notes.is_empty() { " " small { (hidden_notes.join(", ")) } }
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

fn render_index(
    rows: &[IndexRow<'_>],
    others: &[&Finding],
    outcome: &LintOutcome,
    unread: &[String],
    sources: &Sources,
    now: Time,
) -> String {
    let headings = ["Errors", "Warnings", "Notes", "Machine types", "Image versions"];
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
                tbody { @for row in rows { (row.markup) } }
            }
        }
        dl.list {
            @for status in ProfileStatus::ALL {
                dt { (status.draw()) }
                dd { (status.meaning()) }
            }
        }
    };
    let mut sections = Vec::new();
    if !unread.is_empty() {
        let body = html! { ul { @for reason in unread { li { (render_message(reason)) } } } };
        sections.push(PageSection::new("unread", "Unreadable inputs", body));
    }
    sections.push(PageSection::new("profiles", "Profiles", body));
    if !others.is_empty() {
        let body = findings::render_findings(others, FilteredCounts::default(), sources);
        sections.push(PageSection::new("others", "Other findings", body));
    }
    let all_findings: Vec<&Finding> = outcome.findings.iter().collect();
    let lead = format!(
        "{} checked: {}; classifications as of {now}",
        pluralize(outcome.summary.files, "file"),
        findings::summarize_counts(&all_findings, outcome.answers.hidden),
    );
    render_page(
        &add_landscape_to_title("Profile report", sources),
        &lead,
        None,
        &sections,
        &BTreeMap::<&str, ()>::new(),
    )
}

/// Derives a file name from each profile name, adding a hash if it would be unsafe or not unique.
pub fn name_pages(items: &[&DecodedObject<'_>], sources: &Sources) -> Vec<String> {
    let plain: Vec<(String, bool)> = items
        .iter()
        .map(|item| safe_file_stem(item.object.namespace(), *item.object.meta.name))
        .collect();
    let mut numbers: HashMap<&str, usize> = HashMap::new();
    for (name, _) in &plain {
        *numbers.entry(name).or_default() += 1;
    }
    let name = |(item, (name, is_exact)): (&&DecodedObject<'_>, &(String, bool))| {
        if *is_exact && numbers.get(name.as_str()) == Some(&1) {
            return format!("{name}.html");
        }
        let file = sources.get(item.file).name();
        let identity = format!(
            "{file}\0{}\0{}\0{}\0{}",
            item.document.index,
            item.object.prefix,
            item.object.kind.as_str(),
            item.object.qualified()
        );
        let digest = Sha256::digest(identity);
        let digits: String = digest.iter().map(|byte| format!("{byte:02x}")).collect();
        format!("{name}-{}.html", &digits[..HASH_LENGTH])
    };
    items.iter().zip(&plain).map(name).collect()
}

/// Reduces a name to lowercase letters, digits, hyphens and dots. Also returns whether it is usable
/// without a hash.
fn safe_file_stem(namespace: &str, name: &str) -> (String, bool) {
    let whole = if namespace.is_empty() { name.to_owned() } else { format!("{namespace}--{name}") };
    let is_plain = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-' || c == '.';
    let plain: String =
        whole.chars().take(MAX_STEM_LENGTH).map(|c| if is_plain(c) { c } else { '-' }).collect();
    let plain = plain.trim_matches(['-', '.']);
    let stem = plain.split('.').next().unwrap_or_default();
    let numbered =
        |device: &&str| stem.strip_prefix(*device).is_some_and(|suffix| suffix.len() == 1);
    if plain.is_empty() || DEVICES.contains(&stem) || NUMBERED_DEVICES.iter().any(numbered) {
        return (format!("profile-{plain}").trim_end_matches('-').to_owned(), false);
    }
    // A name that already ends like a hash suffix could collide with a generated one.
    let (_, end) = plain.rsplit_once('-').unwrap_or_default();
    let has_digits = end.len() == HASH_LENGTH && end.chars().all(|c| c.is_ascii_hexdigit());
    let is_exact = plain == whole && plain != "index" && !has_digits;
    (plain.to_owned(), is_exact)
}
