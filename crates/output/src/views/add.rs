//! Renders the result of `cpcap add`.

use cpcap_analysis::messages::answers::describe_conflict;
use cpcap_analysis::messages::{self, join_truncated, pluralize};
use cpcap_analysis::uses::{self, EntryKind};
use cpcap_base::model::time::Time;
use cpcap_compare::verdict::Assessment;
use cpcap_gardener::flavor_map::HardwareConflict;
use cpcap_ops::add::{
    Addition, BlankReference, BootWarning, FlavorChange, FlavorGroup, ImageLoss, RelatedChanges,
    VersionAction,
};
use cpcap_ops::editing::find_rejections;
use schemars::JsonSchema;
use serde::Serialize;

use crate::views::diff::DiffReport;
use crate::views::retire::{
    EditedObjectJson, describe_unquoted, find_line, format_entry_heading, format_entry_kind,
};
use crate::{ColumnWidths, Document, DocumentBlock, DocumentTable};

/// The version of the JSON format.
pub(crate) const SCHEMA_VERSION: u32 = 1;

/// The maximum number of machine types listed per flavor.
const MAX_MACHINE_TYPES: usize = 20;
const MAX_SHOOTS: usize = 8;

/// The output of `cpcap add --format json`. With `--all-profiles`, it is an array of these.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct AddReport<'a> {
    /// The version of this format.
    pub schema_version: u32,
    /// The kind of version.
    #[schemars(extend("enum" = ["kubernetes", "image"]))]
    pub what: &'static str,
    /// The image of an image version.
    #[serde(skip_serializing_if = "str::is_empty")]
    #[schemars(with = "Option<String>")]
    pub image: &'a str,
    /// The new or promoted version.
    pub name: &'a str,
    /// The copied version. Equals `name` if none was copied.
    pub like: &'a str,
    /// The profile.
    pub profile: EditedObjectJson<'a>,
    /// The one-based line of the new version in the edited file.
    pub line: u32,
    /// The new version's current classification.
    pub classification: &'a str,
    /// The lifecycle fields that differ from the copied version.
    pub left_out: Vec<LifecycleChangeJson<'a>>,
    /// The blank image references, in file order.
    pub artifacts: Vec<BlankReferenceJson<'a>>,
    /// Whether the provider is unsupported, so that `providerConfig` was not updated.
    pub provider_unknown: bool,
    /// The machine types, grouped by selected flavor. Empty for Kubernetes versions and promotions.
    pub flavors: Vec<FlavorGroupJson<'a>>,
    /// Whether the edit introduces errors, or the API server would reject the profile. The exit
    /// code is then 1.
    pub refused: bool,
    /// The errors that the edit introduces, apart from blank image references. `diff` shows which
    /// of them the API server reports.
    pub errors: &'a [String],
    /// Whether `--classification preview` would resolve the errors.
    pub preview_helps: bool,
    /// Whether `--deprecate-previous` would resolve the errors.
    pub deprecation_helps: bool,
    /// The versions that `--deprecate-previous` deprecates.
    pub deprecated: Vec<String>,
    /// Their expiration date, from `--notice`. A version that expires earlier keeps its date.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<String>")]
    pub deprecated_until: Option<Time>,
    /// The number of image references taken from `--artifacts`.
    pub filled_artifacts: usize,
    /// The `cpcap diff` report for the edit.
    #[schemars(with = "DiffReport<'a>")]
    pub diff: Option<DiffReport<'a>>,
}

/// A lifecycle field that is not copied verbatim.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "JsonLeftOut")]
pub struct LifecycleChangeJson<'a> {
    /// The field.
    #[schemars(extend("enum" = ["classification", "expirationDate", "lifecycle"]))]
    pub field: &'a str,
    /// The value in the copied version. Empty if unset.
    pub before: &'a str,
    /// The value in the new version. Omitted if unset.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub after: Option<&'a str>,
}

/// A blank image reference.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "JsonToFill")]
pub struct BlankReferenceJson<'a> {
    /// The path of the field in the object.
    pub path: &'a str,
    /// The one-based line in the edited file.
    pub line: u32,
    /// Its column in characters, from 1.
    pub column: u32,
    /// The name of the field.
    pub field: &'a str,
    /// The region. Omitted for a global image.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub region: Option<&'a str>,
    /// The capabilities of the flavor, or the architecture in the legacy format.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub of: Option<&'a str>,
    /// The value in the copied version.
    pub like: &'a str,
}

/// The machine types that select the same flavor.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
#[schemars(rename = "JsonWinner")]
pub struct FlavorGroupJson<'a> {
    /// The zero-based index in `capabilityFlavors`. Has several entries if ambiguous, and none in
    /// the legacy format.
    pub flavors: &'a [usize],
    /// Their capabilities, or the architecture.
    pub of: &'a [String],
    /// Whether the version is compatible with these machine types.
    pub fits: bool,
    /// The machine types.
    pub machine_types: &'a [String],
}

impl<'a> AddReport<'a> {
    /// Builds the report. Only its JSON needs an `assessment`.
    #[must_use]
    pub fn new(
        addition: &'a Addition<'a>,
        related: &RelatedChanges,
        assessment: Option<&Assessment<'a>>,
    ) -> Self {
        let sources = addition.sources;
        let artifact = |artifact: &'a BlankReference| {
            let position = sources.get(artifact.place.file).position(artifact.place.span.start);
            BlankReferenceJson {
                path: &artifact.path,
                line: position.line,
                column: position.column,
                field: artifact.field,
                region: artifact.region.as_deref(),
                of: artifact.of.as_deref(),
                like: &artifact.before,
            }
        };
        let flavor = |group: &'a FlavorGroup| FlavorGroupJson {
            flavors: &group.flavors,
            of: &group.of,
            fits: group.fits,
            machine_types: &group.machine_types,
        };
        let left_out = addition.left_out.iter().map(|change| LifecycleChangeJson {
            field: change.field,
            before: &change.before,
            after: change.after.as_deref(),
        });
        Self {
            schema_version: SCHEMA_VERSION,
            what: format_entry_kind(addition.entry.what),
            image: addition.entry.image,
            name: addition.entry.name,
            like: addition.like,
            profile: EditedObjectJson::new(addition.profile, sources),
            line: find_line(addition.place, sources),
            classification: addition.classification,
            left_out: left_out.collect(),
            artifacts: addition.artifacts.iter().map(artifact).collect(),
            provider_unknown: addition.is_part_unknown,
            flavors: addition.winners.iter().map(flavor).collect(),
            refused: !addition.errors.is_empty()
                || assessment.is_some_and(|assessment| {
                    find_rejections(assessment).next().is_some()
                        || assessment.summary.blocked_shoots > 0
                }),
            errors: addition.errors,
            preview_helps: addition.preview_helps,
            deprecation_helps: related.deprecation_helps,
            deprecated: related.deprecated.iter().map(|(name, _)| name.clone()).collect(),
            deprecated_until: related.expiration,
            filled_artifacts: related.filled_references,
            diff: assessment.map(|assessment| DiffReport::new(assessment, sources)),
        }
    }

    /// Describes the edit in the past tense, for `--write`.
    pub fn describe_edit(&self, addition: &Addition<'_>, related: &RelatedChanges) -> Vec<String> {
        let entry = uses::entry_title(addition.entry);
        let profile = messages::describe_object(addition.profile);
        let mut lines = vec![match related.action {
            VersionAction::Add => format!(
                "added {entry} to {profile} ({}, copied from {})",
                self.classification, self.like
            ),
            VersionAction::Create => {
                format!("added {entry} to {profile} ({})", self.classification)
            }
            VersionAction::Fill => format!("completed {entry} in {profile}"),
            VersionAction::Promote { expiration } => {
                format!("promoted {entry} in {profile} {}", describe_promotion(expiration))
            }
            VersionAction::Keep => format!("{entry} is already supported in {profile}"),
        }];
        if self.filled_artifacts > 0 {
            let references = pluralize(self.filled_artifacts, "image reference");
            lines.push(match &related.source_landscape {
                Some(name) => format!("copied {references} from landscape `{name}`"),
                None => format!("set {references}"),
            });
        }
        lines.extend(related.flavor_changes.iter().map(|change| match change {
            FlavorChange::Added(flavor) => format!("added the flavor {flavor}"),
            FlavorChange::Restated { flavor, values } => {
                format!("set {values} in the flavor {flavor}")
            }
            FlavorChange::Split { flavor, parts } => {
                format!("split the flavor {flavor} into {}", messages::join_with_and(parts))
            }
            FlavorChange::Dropped(flavor) => format!("left out the flavor {flavor}"),
        }));
        lines.extend(describe_region_changes(related).map(|change| match related.action {
            VersionAction::Add => format!("compared with {}, it {change}", self.like),
            _ => format!("it {change}"),
        }));
        lines.extend(describe_deprecations(related).map(|version| format!("deprecated {version}")));
        lines
    }

    /// Returns the options that were verified to resolve the errors.
    pub fn remedies(&self) -> impl Iterator<Item = &'static str> {
        let deprecate =
            "help: use `--deprecate-previous` to deprecate the previous version in the same edit";
        let preview = "help: use `--classification preview` to add the version as a preview";
        self.deprecation_helps
            .then_some(deprecate)
            .into_iter()
            .chain(self.preview_helps.then_some(preview))
    }

    pub fn describe_blanks(&self, related: &RelatedChanges, with_positions: bool) -> Vec<String> {
        let file = self.profile.place.file;
        let line = |artifact: &BlankReferenceJson<'_>| {
            let scope = match describe_reference(artifact, related) {
                scope if scope.is_empty() => scope,
                scope => format!(" for {scope}"),
            };
            let position = if with_positions {
                format!("{file}:{}:{}: ", artifact.line, artifact.column)
            } else {
                String::new()
            };
            format!("{position}fill in `{}`{scope}", artifact.field)
        };
        self.artifacts.iter().map(line).collect()
    }

    /// Renders the report as a document.
    pub fn document(&self, addition: &'a Addition<'a>, related: &RelatedChanges) -> Document {
        let mut out = Document::default();
        let profile = describe_unquoted(addition.profile);
        let predicate = match related.action {
            VersionAction::Add => format!("would be added to {profile}, copied from {}", self.like),
            VersionAction::Create => format!("would be added to {profile}"),
            VersionAction::Fill => format!("would be completed in {profile}"),
            VersionAction::Promote { .. } => format!("would become supported in {profile}"),
            VersionAction::Keep => format!("stays supported in {profile}"),
        };
        out.heading(format!(
            "{} {predicate} ({}:{})",
            format_entry_heading(addition.entry),
            self.profile.place.file,
            self.line
        ));
        for loss in describe_problems(addition, related) {
            out.wrapped(0, format!("! {loss}."));
        }
        out.wrapped(0, self.describe_summary(addition.entry.what, related));
        if self.provider_unknown {
            out.wrapped(
                0,
                "The provider is not supported, so `providerConfig` must be updated manually.",
            );
        }
        if !self.artifacts.is_empty() {
            out.blank();
            let references = pluralize(self.artifacts.len(), "image reference");
            let reported =
                if addition.are_reported { " (blanks are errors in `lint`)" } else { "" };
            out.wrapped(
                0,
                format!("Fill in {references} in `providerConfig`, or use --artifacts{reported}:"),
            );
            out.push(DocumentBlock::Table(self.artifact_table(related)));
        }
        if !self.flavors.is_empty() {
            out.blank();
            out.push(DocumentBlock::Table(self.flavor_table(related)));
        }
        out
    }

    fn describe_copy(&self) -> String {
        let mut text = format!("The new version is classified as `{}`.", self.classification);
        let mut parts = Vec::new();
        for change in &self.left_out {
            parts.push(match (change.before, change.after) {
                ("", Some(after)) => format!("has {} {after}", change.field),
                (before, Some(after)) => {
                    format!("has {} {after} instead of {before}", change.field)
                }
                (before, None) => format!("has no {} ({before})", change.field),
            });
        }
        if !parts.is_empty() {
            let differences = messages::join_with_and(&parts);
            text.push_str(&format!(" Unlike {}, it {differences}.", self.like));
        }
        text
    }

    fn describe_summary(&self, kind: EntryKind, related: &RelatedChanges) -> String {
        let (mut text, also) = match related.action {
            VersionAction::Add | VersionAction::Create => (self.describe_copy(), "also "),
            VersionAction::Fill => ("The version keeps the images that it has.".to_owned(), ""),
            VersionAction::Promote { expiration } => {
                let promotion = describe_promotion(expiration);
                (format!("The version is promoted {promotion}."), "also ")
            }
            VersionAction::Keep => ("The version is already supported.".to_owned(), ""),
        };
        for version in describe_deprecations(related) {
            text.push_str(&format!(" The edit {also}deprecates {version}."));
        }
        if self.filled_artifacts > 0 {
            let references = pluralize(self.filled_artifacts, "image reference");
            let source = related
                .source_landscape
                .as_ref()
                .map_or_else(|| "--artifacts".to_owned(), |name| format!("landscape `{name}`"));
            let verb = if related.action == VersionAction::Fill { "gains" } else { "has" };
            text.push_str(&format!(" It {verb} {references} from {source}."));
            text.extend(describe_region_changes(related).map(|change| format!(" It {change}.")));
            for change in &related.flavor_changes {
                text.push_str(&match change {
                    FlavorChange::Added(flavor) => format!(" The flavor {flavor} is new."),
                    FlavorChange::Restated { flavor, values } => {
                        format!(" The flavor {flavor} gets {values}.")
                    }
                    FlavorChange::Split { flavor, parts } => {
                        format!(
                            " The flavor {flavor} is split into {}.",
                            messages::join_with_and(parts)
                        )
                    }
                    FlavorChange::Dropped(flavor) => format!(" The flavor {flavor} is left out."),
                });
            }
        } else if kind == EntryKind::ImageVersion
            && related.action == VersionAction::Add
            && self.artifacts.is_empty()
            && !self.provider_unknown
        {
            text.push_str(&format!(
                " {} has no image references in `providerConfig`, so there are none to fill \
                 in.",
                self.like
            ));
        }
        text
    }

    fn artifact_table(&self, related: &RelatedChanges) -> DocumentTable {
        let like = format!("Value in {}", self.like);
        let mut table = DocumentTable::new(["Field", "Applies to", &like], ColumnWidths::Within);
        for blank in &self.artifacts {
            let field = format!("{} (line {})", blank.field, blank.line);
            table.row([field, describe_reference(blank, related), blank.like.to_owned()]);
        }
        table
    }

    fn flavor_table(&self, related: &RelatedChanges) -> DocumentTable {
        let mut table =
            DocumentTable::new(["Selected flavor", "Machine types"], ColumnWidths::Within);
        for group in &self.flavors {
            let flavor = match (group.fits, group.of) {
                (false, _) => "— (incompatible)".to_owned(),
                (true, []) => "—".to_owned(),
                (true, [label]) => related.name_flavor(label).to_owned(),
                (true, [label, ..]) => format!("{} (ambiguous)", related.name_flavor(label)),
            };
            let names = group.machine_types.iter().cloned();
            let (unbootable, others): (Vec<String>, Vec<String>) =
                names.partition(|name| related.unbootable.contains(name));
            for (remark, names) in [("", others), (" (does not boot)", unbootable)] {
                if !names.is_empty() {
                    let names = join_truncated(&names, MAX_MACHINE_TYPES, MAX_MACHINE_TYPES);
                    table.row([format!("{flavor}{remark}"), names]);
                }
            }
        }
        table
    }
}

/// Returns a clause for each reason for which machine types lose their image or cannot boot it, and for
/// each variant that is still missing.
pub fn describe_problems(addition: &Addition<'_>, related: &RelatedChanges) -> Vec<String> {
    let describe = |loss: &ImageLoss| {
        format!(
            "{} can run {} {}, but not {} ({}): {}",
            pluralize(loss.machine_types.len(), "machine type"),
            addition.entry.image,
            addition.like,
            addition.entry.name,
            loss.reason,
            loss.machine_types.join(", ")
        )
    };
    let version = messages::image_version(addition.entry.image, addition.entry.name);
    let warnings =
        related.boot_warnings.iter().map(|warning| describe_boot_warning(warning, &version));
    let siblings = related.missing_siblings.iter().map(|name| {
        format!(
            "{} {name} still has to be added, because the release of {} has such a variant",
            addition.entry.image, addition.like
        )
    });
    related.losses.iter().map(describe).chain(warnings).chain(siblings).collect()
}

fn describe_boot_warning(warning: &BootWarning, version: &str) -> String {
    let names = &warning.machine_types;
    let count = pluralize(names.len(), "machine type");
    let shoots = match &warning.shoots[..] {
        [] => String::new(),
        shoots => format!(
            ". An update to it puts {} at risk: {}",
            pluralize(shoots.len(), "Shoot"),
            join_truncated(shoots, MAX_SHOOTS, MAX_SHOOTS)
        ),
    };
    match &warning.conflict {
        Some(conflict) => format!(
            "Gardener admits {version} on {count} that cannot boot it ({}): {}{shoots}",
            describe_conflict(&HardwareConflict::Image(conflict.clone().into())),
            names.join(", ")
        ),
        None => format!(
            "{version} requires UEFI, and Gardener admits it on {count} whose boot mode is not \
             known: {}{shoots}. A --machine-catalog that has boot modes shows which types cannot \
             boot it",
            join_truncated(names, MAX_MACHINE_TYPES, MAX_MACHINE_TYPES)
        ),
    }
}

/// Returns phrases such as `lacks images in eu-west-1`.
fn describe_region_changes(related: &RelatedChanges) -> impl Iterator<Item = String> {
    let changes = [("lacks", &related.lost_regions), ("gains", &related.gained_regions)];
    changes
        .into_iter()
        .filter(|(_, regions)| !regions.is_empty())
        .map(|(verb, regions)| format!("{verb} images in {}", messages::join_with_and(regions)))
}

fn describe_promotion(expiration: Option<Time>) -> String {
    let date = expiration.map(|date| format!(" (still expires {})", messages::format_date(date)));
    format!("from preview to supported{}", date.unwrap_or_default())
}

fn describe_deprecations(related: &RelatedChanges) -> impl Iterator<Item = String> {
    related.deprecated.iter().map(|(version, date)| match (date, related.expiration) {
        (Some(date), _) => format!("{version} (expires {})", messages::format_date(*date)),
        (None, Some(_)) => format!("{version} (keeps its earlier expiration date)"),
        (None, None) => version.clone(),
    })
}

/// Describes the region and flavor of an image reference.
fn describe_reference(artifact: &BlankReferenceJson<'_>, related: &RelatedChanges) -> String {
    let flavor = artifact.of.map(|capabilities| related.name_flavor(capabilities));
    artifact.region.into_iter().chain(flavor).collect::<Vec<_>>().join(", ")
}
