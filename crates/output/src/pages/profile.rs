//! The HTML page of a profile, with its compatibility and availability tables.

use std::collections::BTreeMap;

use maud::{Markup, html};

use cpcap_analysis::messages::{format_document, pluralize};
use cpcap_analysis::profile_errors::ProfileErrors;
use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
use cpcap_base::config::Preview;
use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::model::time::Time;
use cpcap_base::sanitize::escape_line;
use cpcap_base::source::Sources;
use cpcap_gardener::matching::{NamePattern, count_occurrence};
use cpcap_ops::table::{
    self, CellValue, ProfileTable, TableFailure, TableFilters, TableKind, TableSubject,
};
use serde::Serialize;

use super::panels::MatchedProfile;
use super::sheets::{ProfileData, Sheet, SheetBuilder};
use crate::add_landscape_to_title;
use crate::html::render_prose;
use crate::pages::{PageSection, matrix, render_page};
use crate::profile_order::Kinship;
use crate::views::table::{self as tables, Tables};

/// The data of a page. `page.d.ts` describes what the script reads.
#[derive(Serialize)]
struct PageData<'a> {
    /// The page's tables in the `cpcap table` JSON format, without provider images.
    tables: Tables<'a>,
    profiles: Vec<ProfileData>,
    /// One for each of `tables`.
    sheets: Vec<Sheet>,
}

/// The options for a profile page.
#[derive(Clone, Copy, Debug)]
pub struct ProfilePageOptions<'f> {
    /// The kind of the first table.
    pub kind: TableKind,
    pub filters: &'f TableFilters,
    /// Empty for all regions.
    pub regions: &'f [NamePattern],
    pub now: Time,
    /// Omit legends and explanations.
    pub quiet: bool,
}

impl<'f> ProfilePageOptions<'f> {
    /// Builds one table, or a compatibility table for each selected region.
    pub fn build_tables<'t>(
        self,
        profile: &EffectiveProfile<'t>,
        errors: &ProfileErrors,
        subject: TableSubject<'t>,
        kind: TableKind,
    ) -> Vec<Result<ProfileTable<'t>, TableFailure>> {
        self.request(errors, subject, kind).build_all(profile, self.regions)
    }

    fn request<'t>(
        self,
        errors: &'f ProfileErrors,
        subject: TableSubject<'t>,
        kind: TableKind,
    ) -> table::TableRequest<'f, 't> {
        let options = table::TableOptions { kind, expand: false, now: self.now };
        let style = table::TableStyle::Page;
        table::TableRequest { subject, filters: self.filters, options, style, errors }
    }
}

/// A table with its cells, or the reason why the page lacks it.
type DrawnTable<'t> = Result<(ProfileTable<'t>, Sheet), TableFailure>;

/// The tables of one profile.
pub struct ProfilePage<'t> {
    name: String,
    pub kinship: Kinship<'t>,
    place: String,
    tables: Vec<(TableKind, DrawnTable<'t>)>,
    data: ProfileData,
    /// The reason why there are no tables.
    error: Option<String>,
}

/// Additional content around the tables.
#[derive(Default)]
pub struct PageFrame {
    /// The URL and label of the parent page.
    pub parent: Option<(&'static str, &'static str)>,
    /// A prefix for the subtitle.
    pub lead: String,
    pub sections: Vec<PageSection>,
    /// The sections after the tables.
    pub closing_sections: Vec<PageSection>,
}

impl<'t> ProfilePage<'t> {
    /// Adds the remaining tables and the cell explanations to the `first` tables, which are of the
    /// requested kind. `written` is the profile before defaulting.
    pub fn new(
        profile: &EffectiveProfile<'t>,
        written: &CloudProfile<'t>,
        errors: &ProfileErrors,
        subject: TableSubject<'t>,
        first: Vec<Result<ProfileTable<'t>, TableFailure>>,
        options: ProfilePageOptions<'_>,
    ) -> Self {
        let mut tables: Vec<_> = first.into_iter().map(|table| (options.kind, table)).collect();
        if options.kind.is_compatibility() {
            for kind in [TableKind::MachineTypes, TableKind::Regions] {
                let built = options.build_tables(profile, errors, subject, kind);
                tables.extend(built.into_iter().map(|table| (kind, table)));
            }
        }
        let mut regions = profile.regions();
        if !options.regions.is_empty() {
            regions.retain(|name| options.regions.iter().any(|pattern| pattern.matches(name)));
        }
        let matcher = profile.matcher(Preview::default());
        let matched =
            MatchedProfile { profile, written, matcher: &matcher, errors, now: options.now };
        let request = options.request(errors, subject, options.kind);
        let mut builder = SheetBuilder::new(matched, request, regions, options.quiet);
        let mut add_sheet = |table| {
            let sheet = builder.build(&table);
            (table, sheet)
        };
        let tables = tables.into_iter().map(|(kind, table)| (kind, table.map(&mut add_sheet)));
        Self {
            name: subject.name.to_string(),
            kinship: subject.name.into(),
            place: format_document(subject.file, subject.document),
            tables: tables.collect(),
            data: builder.finish(),
            error: None,
        }
    }

    /// Creates a page that shows a reason instead of tables.
    pub fn without_tables(subject: TableSubject<'t>, reason: String) -> Self {
        Self {
            name: subject.name.to_string(),
            kinship: subject.name.into(),
            place: format_document(subject.file, subject.document),
            tables: Vec::new(),
            data: ProfileData::default(),
            error: Some(reason),
        }
    }

    /// Returns the profile's kind and qualified name.
    pub(crate) fn name(&self) -> &str {
        &self.name
    }

    /// Returns the profile's file, with the document index unless it is the first.
    pub(crate) fn place(&self) -> &str {
        &self.place
    }

    /// Returns the number of machine types, image versions and ambiguous combinations.
    pub(crate) fn sizes(&self) -> Option<[usize; 3]> {
        let (table, _) = self.tables.first()?.1.as_ref().ok()?;
        let ambiguous = table.rows.iter().flat_map(|row| {
            table.columns.iter().map(move |column| {
                if matches!(table.mark(row, column), CellValue::Ambiguous(_)) {
                    row.names.len() * column.names.len()
                } else {
                    0
                }
            })
        });
        Some([
            table.rows.iter().map(|row| row.names.len()).sum(),
            table.columns.iter().map(|column| column.names.len()).sum(),
            ambiguous.sum(),
        ])
    }
}

/// Renders one page for one or more profiles.
pub fn render_profiles_page(
    pages: Vec<ProfilePage<'_>>,
    frame: PageFrame,
    sources: &Sources,
    options: ProfilePageOptions<'_>,
) -> String {
    let several = pages.len() > 1;
    let title = match &pages[..] {
        [page] => page.name.clone(),
        several => pluralize(several.len(), "profile"),
    };
    let places: Vec<&str> = pages.iter().map(|page| page.place.as_str()).collect();
    let mut lead = if several {
        format!("Classifications as of {}", options.now)
    } else {
        format!("{}, classifications as of {}", places.join(", "), options.now)
    };
    if !frame.lead.is_empty() {
        lead = format!("{}; {lead}", frame.lead);
    }
    let mut sections = frame.sections;
    let mut tables = Vec::new();
    let mut sheets = Vec::new();
    let mut profiles = Vec::new();
    let mut listed = Vec::new();
    let mut occurrences = BTreeMap::new();
    for page in pages {
        let mut links = Vec::new();
        if let Some(reason) = page.error {
            let body = html! { p { (render_prose(&escape_line(&reason))) } };
            sections.push(PageSection::new("tables", "Tables", body));
        }
        for (kind, table) in page.tables {
            let id = match count_occurrence(&mut occurrences, table_slug(kind)) {
                1 => table_slug(kind).to_owned(),
                number => format!("{}-{number}", table_slug(kind)),
            };
            let mut heading = table_heading(kind).to_owned();
            let body = match table {
                Ok((table, mut sheet)) => {
                    if let Some(region) = &table.region {
                        heading += &format!(" in {}", region.name);
                    }
                    let body = html! {
                        (matrix::render_matrix(&table, sheets.len(), options.quiet))
                        @for template in std::mem::take(&mut sheet.templates) { template { (template) } }
                    };
                    sheet.profile = profiles.len();
                    sheets.push(sheet);
                    tables.extend(table.data.map(|data| *data));
                    body
                }
                Err(failure) => matrix::render_failure(&failure),
            };
            links.push((id.clone(), heading.clone()));
            sections.push(if several {
                PageSection::new(id, format!("{}: {heading}", page.name), body).unlisted()
            } else {
                PageSection::new(id, heading, body)
            });
        }
        profiles.push(page.data);
        listed.push((page.name, page.place, links));
    }
    if several {
        let body = render_overview(&listed);
        sections.insert(0, PageSection::new("profiles", "Profiles", body));
    }
    sections.extend(frame.closing_sections);
    let data = PageData { tables: tables::json(&tables, options.now), profiles, sheets };
    render_page(&add_landscape_to_title(&title, sources), &lead, frame.parent, &sections, &data)
}

/// A profile's name, its file, and the URL fragment and heading of each table.
type ProfileLinks = (String, String, Vec<(String, String)>);

/// Renders the list of profiles, with links to their tables.
fn render_overview(profiles: &[ProfileLinks]) -> Markup {
    html! {
        div.scroll.sheet-box tabindex="0" {
            table.plain {
                thead {
                    tr { @for heading in ["Profile", "File", "Tables"] { th scope="col" { (heading) } } }
                }
                tbody {
                    @for (name, place, links) in profiles {
                        tr {
                            th scope="row" { (escape_line(name)) }
                            td { (escape_line(place)) }
                            td {
                                @for (index, (id, heading)) in links.iter().enumerate() {
                                    @if index > 0 { ", " }
                                    a href={ "#" (id) } { (escape_line(heading)) }
                                }
                            }
                        }
                    }
                }
            }
        }
    }
}

fn table_heading(kind: TableKind) -> &'static str {
    match kind {
        TableKind::Versions => "Machine types by image version",
        TableKind::Flavors => "Machine types by flavor",
        TableKind::Images => "Machine types by default version",
        TableKind::MachineTypes => "Machine types by zone",
        TableKind::VolumeTypes => "Volume types by zone",
        TableKind::Regions => "Provider images by region",
    }
}

fn table_slug(kind: TableKind) -> &'static str {
    match kind {
        TableKind::Versions => "versions",
        TableKind::Flavors => "flavors",
        TableKind::Images => "images",
        TableKind::MachineTypes => "zones",
        TableKind::VolumeTypes => "volumes",
        TableKind::Regions => "regions",
    }
}
