//! Prepares the tables of a profile for the script of a page: what their rows and columns stand for,
//! and which table and explanations each region has.

use std::collections::HashMap;

use cpcap_ops::table::{ProfileTable, TableKind, TableRequest};
use maud::Markup;
use serde::Serialize;

use super::entries::{Entry, EntryIndex, TableLayout, display_name};
use super::matrix::{render_failure, render_matrix};
use super::panels::{MatchedProfile, Panels};
use super::regional::{classify_regions, group_regions};
use crate::views::table::TableNotation;

/// What the tables of a profile share.
#[derive(Default, Serialize)]
pub(super) struct ProfileData {
    entries: Vec<Entry>,
    #[serde(skip_serializing_if = "Option::is_none")]
    panels: Option<Panels>,
}

/// A table of the page, and those that replace it in single regions.
#[derive(Default, Serialize)]
pub(super) struct Sheet {
    /// The index of its [`ProfileData`].
    pub profile: usize,
    /// The table itself, and then one for each template. A template may have no table.
    layouts: Vec<Option<TableLayout>>,
    /// The regions that it covers.
    regions: Vec<SheetRegion>,
    /// The only region that it covers, if the command selected that.
    #[serde(skip_serializing_if = "Option::is_none")]
    region: Option<String>,
    #[serde(skip)]
    pub templates: Vec<Markup>,
}

#[derive(Serialize)]
struct SheetRegion {
    name: String,
    /// An index into `layouts`.
    layout: usize,
    /// Set if the table's cells and totals are those of this region.
    #[serde(skip_serializing_if = "Option::is_none")]
    caption: Option<String>,
}

pub(super) struct SheetBuilder<'p, 't> {
    matched: MatchedProfile<'p, 't>,
    /// Builds the tables of single regions.
    request: TableRequest<'p, 't>,
    quiet: bool,
    /// The regions of the page.
    regions: Vec<&'t str>,
    /// For each of them, a number that the regions with the same answers share.
    classes: Vec<usize>,
    entries: EntryIndex<'p, 't>,
    panels: Option<Panels>,
    /// The explanations of each class of regions.
    scopes: HashMap<usize, usize>,
}

impl<'p, 't> SheetBuilder<'p, 't> {
    pub(super) fn new(
        matched: MatchedProfile<'p, 't>,
        request: TableRequest<'p, 't>,
        regions: Vec<&'t str>,
        quiet: bool,
    ) -> Self {
        let kind = request.options.kind;
        let mut classes = Vec::new();
        let mut panels = None;
        if kind.is_compatibility() {
            matched.ask(&regions, |view| {
                classes = classify_regions(view);
                panels = (kind != TableKind::Images).then(|| Panels::new(view, matched.profile));
            });
        }
        let entries = EntryIndex::new(matched.matcher);
        Self { matched, request, quiet, regions, classes, entries, panels, scopes: HashMap::new() }
    }

    pub(super) fn finish(self) -> ProfileData {
        ProfileData { entries: self.entries.into_entries(), panels: self.panels }
    }

    pub(super) fn build(&mut self, table: &ProfileTable<'t>) -> Sheet {
        let mut sheet = Sheet::default();
        if !table.kind.is_compatibility() {
            sheet.layouts.push(Some(self.entries.add_table(table, None)));
            for name in self.regions.iter().map(|name| display_name(name)) {
                sheet.regions.push(SheetRegion { name, layout: 0, caption: None });
            }
        } else if let Some(region) = &table.region {
            let scope = self.find_scope(self.find_class(region.name));
            sheet.layouts.push(Some(self.entries.add_table(table, scope)));
            sheet.regions.push(SheetRegion::new(region.name, 0, Some(table)));
            sheet.region = Some(display_name(region.name));
        } else {
            sheet
                .layouts
                .push(Some(self.entries.add_table(table, self.panels.is_some().then_some(0))));
            self.add_regional_tables(table, &mut sheet);
        }
        sheet
    }

    fn add_regional_tables(&mut self, overall: &ProfileTable<'t>, sheet: &mut Sheet) {
        let MatchedProfile { profile, errors, .. } = self.matched;
        let regions = profile.profile.regions.iter().map(|region| {
            (region, self.find_class(*region.name), errors.for_region(*region.name).is_some())
        });
        for group in group_regions(regions) {
            let names = group.regions.iter().map(|region| *region.name);
            if !group.is_special && self.has_one_class() {
                sheet.regions.extend(names.map(|name| SheetRegion::new(name, 0, Some(overall))));
                continue;
            }
            let result = self.request.build_in(profile, group.regions[0]);
            let table = result.as_ref().ok();
            let index = sheet.layouts.len();
            sheet.regions.extend(names.map(|name| SheetRegion::new(name, index, table)));
            let scope = self.find_scope(group.class);
            sheet.layouts.push(table.map(|table| self.entries.add_table(table, scope)));
            sheet.templates.push(match &result {
                Ok(table) => render_matrix(table, 0, self.quiet),
                Err(failure) => render_failure(failure),
            });
        }
    }

    fn find_class(&self, region: &str) -> usize {
        let position = self.regions.iter().position(|name| *name == region);
        position.map_or(0, |position| self.classes[position])
    }

    fn has_one_class(&self) -> bool {
        self.classes.iter().all(|class| *class == 0)
    }

    /// Returns `None` if the cells have no explanations.
    fn find_scope(&mut self, class: usize) -> Option<usize> {
        let has_one_class = self.has_one_class();
        let panels = self.panels.as_mut()?;
        if has_one_class {
            return Some(0);
        }
        let members = self.regions.iter().zip(&self.classes).filter(|(_, other)| **other == class);
        let members: Vec<&str> = members.map(|(name, _)| *name).collect();
        let explain = || self.matched.ask(&members, |view| panels.add_scope(view));
        Some(*self.scopes.entry(class).or_insert_with(explain))
    }
}

impl SheetRegion {
    fn new(name: &str, layout: usize, table: Option<&ProfileTable<'_>>) -> Self {
        let caption = table.map(|table| TableNotation::new(false).subtitle_in(table, Some(name)));
        Self { name: display_name(name), layout, caption }
    }
}
