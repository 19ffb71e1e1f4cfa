//! The HTML page of a profile, with its compatibility and availability tables.

use std::collections::BTreeMap;

use maud::{Markup, html};

use cpcap_analysis::messages::{artifacts, format_document, pluralize};
use cpcap_analysis::profile_errors::ProfileErrors;
use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
use cpcap_base::config::Preview;
use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::model::time::Time;
use cpcap_base::sanitize::escape_line;
use cpcap_base::source::Sources;
use cpcap_gardener::matching::{QueriedSide, ResolvedQuery};
use cpcap_ops::match_::{HardwareSplit, MatchQuery, MatchResult, QueryResult};
use cpcap_ops::table::{
    self, CellValue, ProfileTable, TableFailure, TableFilters, TableKind, TableSubject,
};
use serde::Serialize;

use super::regional::{RegionalTable, list_regional_tables};
use crate::html::render_prose;
use crate::pages::data::{CellExplanations, TableLabels, has_explanations};
use crate::pages::{PageSection, matrix, render_page};
use crate::profile_order::Kinship;
use crate::views::table::{self as tables, TableNotation, Tables};
use crate::views::unknown::append_unknown;
use crate::{Document, add_landscape_to_title};

/// The data that `page.js` reads.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct PageData<'a> {
    /// The page's tables in the `cpcap table` JSON format. Artifacts are in `reasons` instead.
    tables: Tables<'a>,
    /// The same tables, with the rows and columns that the page displays.
    displayed: Tables<'a>,
    /// The values that the filters match against, per table.
    shown: Vec<TableLabels>,
    /// The cell explanations, by table index.
    reasons: BTreeMap<usize, CellExplanations>,
    /// The tables of single regions, by the index of the table that they replace.
    regional: BTreeMap<usize, Vec<RegionalTable>>,
}

/// The options for a profile page.
#[derive(Clone, Copy, Debug)]
pub struct ProfilePageOptions<'f> {
    /// The kind of the first table.
    pub kind: TableKind,
    pub filters: &'f TableFilters,
    pub now: Time,
    /// Omit legends and explanations.
    pub quiet: bool,
}

impl<'f> ProfilePageOptions<'f> {
    pub fn build_table<'t>(
        self,
        profile: &EffectiveProfile<'t>,
        errors: &ProfileErrors,
        subject: TableSubject<'t>,
        kind: TableKind,
    ) -> Result<ProfileTable<'t>, TableFailure> {
        self.request(errors, subject, kind).build_one(profile, &profile.profile)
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

/// The tables of one profile.
pub struct ProfilePage<'t> {
    name: String,
    pub kinship: Kinship<'t>,
    place: String,
    tables: Vec<(TableKind, Result<ProfileTable<'t>, TableFailure>)>,
    explanations: Option<CellExplanations>,
    /// They replace the first table.
    regional: Vec<RegionalTable>,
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
    /// Builds the remaining tables and the cell explanations. `written` is the profile before
    /// defaulting.
    pub fn new(
        profile: &EffectiveProfile<'t>,
        written: &CloudProfile<'t>,
        errors: &ProfileErrors,
        subject: TableSubject<'t>,
        first: Result<ProfileTable<'t>, TableFailure>,
        options: ProfilePageOptions<'_>,
    ) -> Self {
        let kinds: &[TableKind] = match options.kind {
            TableKind::MachineTypes | TableKind::VolumeTypes | TableKind::Regions => &[],
            _ => &[TableKind::MachineTypes, TableKind::Regions],
        };
        let table = |kind: TableKind| (kind, options.build_table(profile, errors, subject, kind));
        let reasons = match &first {
            Ok(first) if has_explanations(options.kind) => {
                Some(explain_cells(profile, written, first))
            }
            _ => None,
        };
        let request = options.request(errors, subject, options.kind);
        let matcher = profile.matcher(Preview::default());
        let regional = first.iter().flat_map(|first| {
            list_regional_tables(first, request, (profile, &matcher), options.quiet)
        });
        let regional = regional.collect();
        let mut tables = vec![(options.kind, first)];
        tables.extend(kinds.iter().map(|kind| table(*kind)));
        let place = format_document(subject.file, subject.document);
        Self {
            name: subject.name.to_string(),
            kinship: subject.name.into(),
            place,
            tables,
            explanations: reasons,
            regional,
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
            explanations: None,
            regional: Vec::new(),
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
        let table = self.tables.first()?.1.as_ref().ok()?;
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

/// Runs `match` on the whole profile to explain each cell.
fn explain_cells<'t>(
    profile: &EffectiveProfile<'t>,
    written: &CloudProfile<'t>,
    table: &ProfileTable<'_>,
) -> CellExplanations {
    let matcher = profile.matcher(Preview::default());
    let catalog = profile.catalog();
    let regions = profile.regions();
    let unknown = artifacts::describe_unavailable_lookup(profile)
        .map(|reason| escape_line(&reason).into_owned());
    let entries = ResolvedQuery {
        machines: (0..matcher.machines().len()).collect(),
        images: (0..profile.profile.machine_images.len()).collect(),
        versions: (0..matcher.versions().len()).collect(),
        ..ResolvedQuery::default()
    };
    let match_query = MatchQuery {
        asked: QueriedSide::Pairs,
        version: None,
        regions: &regions,
        in_regions: false,
        bastion: false,
        now: table.now,
    };
    let lookups = (&matcher, catalog.as_ref());
    let file = table.subject.file;
    let result = QueryResult::new((profile, written), lookups, entries, match_query, file);
    let boot_index = profile.index_hardware(&matcher);
    let split = HardwareSplit::MachineTypesAndVersions;
    // The table itself marks the entries that have errors.
    let result = MatchResult::new(result, Default::default(), boot_index, split);
    CellExplanations::new(table, &result.to_mapped(), unknown)
}

/// Renders one page for one or more profiles.
pub fn render_profiles_page(
    pages: Vec<ProfilePage<'_>>,
    frame: PageFrame,
    sources: &Sources,
    options: ProfilePageOptions<'_>,
) -> String {
    let notation = TableNotation::new(false);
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
    let mut all_reasons = BTreeMap::new();
    let mut all_regional = BTreeMap::new();
    let mut listed = Vec::new();
    for (number, page) in pages.into_iter().enumerate() {
        let mut links = Vec::new();
        let mut reasons = page.explanations;
        let mut regional = page.regional;
        if let Some(reason) = page.error {
            let body = html! { p { (render_prose(&escape_line(&reason))) } };
            sections.push(PageSection::new("tables", "Tables", body));
        }
        for (kind, table) in page.tables {
            let id = match number {
                0 => table_slug(kind).to_owned(),
                number => format!("{}-{}", table_slug(kind), number + 1),
            };
            links.push((id.clone(), table_heading(kind)));
            let heading = if several {
                format!("{}: {}", page.name, table_heading(kind))
            } else {
                table_heading(kind).to_owned()
            };
            let body = match table {
                Ok(profile_table) => {
                    let index = tables.len();
                    all_reasons.extend(reasons.take().map(|reasons| (index, reasons)));
                    let body =
                        matrix::render_matrix(&profile_table, index, &notation, options.quiet);
                    tables.push(profile_table);
                    let regional =
                        all_regional.entry(index).or_insert(std::mem::take(&mut regional));
                    html! { (body) @for table in regional { template { (table.markup) } } }
                }
                Err(TableFailure::Unknown(unknown)) => {
                    append_unknown(Document::default(), &unknown).html()
                }
                Err(TableFailure::Unavailable(error)) => {
                    html! { p { (render_prose(&escape_line(&error.to_string()))) } }
                }
            };
            let section = PageSection::new(id, heading, body);
            sections.push(if several { section.unlisted() } else { section });
        }
        listed.push((page.name, page.place, links));
    }
    if several {
        let body = render_overview(&listed);
        sections.insert(0, PageSection::new("profiles", "Profiles", body));
    }
    sections.extend(frame.closing_sections);
    let unmerged: Vec<_> =
        tables.iter_mut().filter_map(|table| Some(*table.data.take()?)).collect();
    // The unmerged tables have these details.
    tables.iter_mut().for_each(|table| table.machine_types.clear());
    let data = PageData {
        shown: tables.iter().map(TableLabels::new).collect(),
        tables: tables::json(&unmerged, options.now),
        displayed: tables::json(&tables, options.now),
        reasons: all_reasons,
        regional: all_regional,
    };
    render_page(&add_landscape_to_title(&title, sources), &lead, frame.parent, &sections, &data)
}

/// A profile's name, its file, and the URL fragment and heading of each table.
type ProfileLinks = (String, String, Vec<(String, &'static str)>);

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
                                    a href={ "#" (id) } { (heading) }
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
