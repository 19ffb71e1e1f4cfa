//! Hovers: field documentation, and the output of `match`, `resolve` and `uses` for profile
//! entries.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::messages;
use cpcap_analysis::profile_errors::ErrorScope;
use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
use cpcap_analysis::uses::UsageIndex;
use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::model::schema::{Field, Shape, Type};
use cpcap_base::model::shoot::Shoot;
use cpcap_base::source::Span;
use cpcap_gardener::capability::WorkerRequirements;
use cpcap_gardener::matching::{Matcher, NamePattern, Query, VersionPattern};
use cpcap_linter::lint::describe_uncertainty;
use cpcap_ops::match_::{HardwareSplit, MappedResult, MatchQuery, MatchResult, QueryResult};
use cpcap_output::markdown::escape_paragraph;
use cpcap_output::schemas;
use cpcap_output::views::unknown::describe_unknown;
use cpcap_output::views::{match_ as table, resolve as resolve_view, uses as uses_view};
use lsp_types::{Hover, HoverContents, MarkupContent, MarkupKind};

use super::blocks::{HOVER_OPTIONS, format_code_block};
use super::fields::enclosing_nodes;
use super::occurrences::{ProfileSymbol, SymbolOccurrence, find_occurrences, to_entry_key};
use super::positions::touches_cursor;
use super::{DocumentAnalysis, flavors, pools};
use crate::features::blocks::format_error;

/// The hover at an offset, as Markdown.
#[must_use]
pub fn hover(analysis: &DocumentAnalysis<'_>, byte: u32) -> Option<Hover> {
    let (value, span) =
        analysis.items.iter().find_map(|item| hover_in_object(analysis, item, byte))?;
    Some(Hover {
        contents: HoverContents::Markup(MarkupContent { kind: MarkupKind::Markdown, value }),
        range: Some(analysis.positions.range(span)),
    })
}

fn hover_in_object<'v>(
    analysis: &DocumentAnalysis<'v>,
    item: &'v DecodedObject<'v>,
    byte: u32,
) -> Option<(String, Span)> {
    let is_here = |span: &Span| touches_cursor(*span, byte);
    let levels = enclosing_nodes(item, byte);
    let flavor = || flavors::describe_flavors(analysis, item, &levels);
    let field = levels.last().and_then(|level| level.field);
    if let Some(schema) = field.filter(|schema| is_here(&schema.key)) {
        let described = describe_field(schema.owner, schema.field);
        let paragraphs: Vec<String> = std::iter::once(described).chain(flavor()).collect();
        return Some((paragraphs.join("\n\n"), schema.key));
    }
    let pool = pools::find_pool(item, &levels);
    let occurrence =
        find_occurrences(item).into_iter().find(|occurrence| is_here(&occurrence.span));
    let span = occurrence.as_ref().map(|occurrence| occurrence.span).or_else(|| {
        let (_, map) = pool?;
        pools::find_name_span(item, map).filter(is_here)
    })?;
    if let Err(reason) = analysis.snapshot.require_unambiguous(item) {
        return Some((escape_paragraph(&describe_uncertainty(&reason, analysis.sources)), span));
    }
    let symbol = occurrence.as_ref().map(|occurrence| occurrence.symbol);
    let mut paragraphs: Vec<String> = Vec::new();
    if let Some((index, _)) = pool
        && symbol.is_none_or(belongs_to_pool)
    {
        paragraphs.extend(describe_pool(analysis, item, index, symbol.is_none()));
    }
    if let Some(occurrence) = &occurrence {
        paragraphs.extend(describe_symbol(analysis, item, occurrence));
    }
    paragraphs.extend(flavor());
    (!paragraphs.is_empty()).then(|| (paragraphs.join("\n\n"), span))
}

/// Whether hovering over this symbol should also show its worker pool.
fn belongs_to_pool(symbol: ProfileSymbol<'_>) -> bool {
    matches!(
        symbol,
        ProfileSymbol::MachineType(_)
            | ProfileSymbol::Image(_)
            | ProfileSymbol::ImageVersion(..)
            | ProfileSymbol::KubernetesVersion(_)
    )
}

/// The `cpcap resolve` output for a pool. `reasons` adds `cpcap match` for its machine type and
/// image.
fn describe_pool<'v>(
    analysis: &DocumentAnalysis<'v>,
    item: &'v DecodedObject<'v>,
    index: usize,
    reasons: bool,
) -> Option<String> {
    let manifest = item.shoot()?;
    let worker = if analysis.settings.preview.worker_capabilities {
        manifest.workers.get(index)
    } else {
        None
    };
    let context = PoolQuery {
        region: Shoot::region_of(item.cursor()),
        requirements: worker
            .map(|worker| WorkerRequirements::of(worker, *manifest.provider.provider_type)),
    };
    analysis.with_profile(item, |profile| {
        if let Some(unknown) = pools::find_unknown_answer(analysis, item, profile) {
            return Some(escape_paragraph(&describe_unknown(&[unknown]).concat()));
        }
        pools::with_resolved_shoot(analysis, item, profile, true, |shoot| {
            let mut text = format_code_block(&resolve_view::render_pool(shoot, index));
            if reasons && let Some(pool) = shoot.pools.get(index) {
                let machine = pool.machine_type;
                let image = pool.image.value;
                let versions = [pool.version.value];
                let names = [&[machine][..], &[image], &versions];
                let reasons = run_match(analysis, profile, names, Some(context), render_match);
                text.extend(reasons.map(|compatible| format!("\n\n{compatible}")));
            }
            text
        })
    })?
}

/// A field with its type, its description and its values, as Markdown.
pub(super) fn describe_field(owner: &Type, field: &Field) -> String {
    let name = field.name;
    let mut text = format!("`{name}`: {}", describe_field_type(field));
    if let Some(description) = schemas::description(owner, name) {
        text += &format!("\n\n{description}");
    }
    let values = schemas::values(owner, name);
    if !values.is_empty() {
        let values: Vec<String> = values.iter().map(|value| format!("`{value}`")).collect();
        text += &format!("\n\nValues: {}", messages::join_with_and(&values));
    }
    text
}

/// A field's type, for display.
pub(super) fn describe_field_type(field: &Field) -> String {
    match (field.shape, field.name) {
        (Shape::Quantity, "cpu" | "gpu") => "quantity, such as `4`".to_owned(),
        (other, _) => describe_shape(&other),
    }
}

fn describe_shape(value_type: &Shape) -> String {
    match value_type {
        Shape::String => "string".to_owned(),
        Shape::Bool => "`true` or `false`".to_owned(),
        Shape::Int32 | Shape::Int64 => "integer".to_owned(),
        Shape::Float64 => "number".to_owned(),
        Shape::Quantity => "quantity, such as `16Gi`".to_owned(),
        Shape::Time => "timestamp, such as `2027-01-31T00:00:00Z`".to_owned(),
        Shape::Duration => "duration, such as `1h30m`".to_owned(),
        Shape::IntOrString => "integer or string".to_owned(),
        Shape::Raw => "extension-specific object".to_owned(),
        Shape::List(element) => format!("list of {}", describe_shape(element)),
        Shape::Map(element) => format!("map of {}", describe_shape(element)),
        Shape::Object(_) => "object".to_owned(),
    }
}

/// Describes a profile entry as Markdown paragraphs.
fn describe_symbol<'v>(
    analysis: &DocumentAnalysis<'v>,
    item: &'v DecodedObject<'v>,
    occurrence: &SymbolOccurrence<'v>,
) -> Vec<String> {
    let uses = analysis.uses();
    let symbol = occurrence.resolved_symbol(item, &uses);
    let descriptions = analysis.with_profile(item, |profile| {
        let errors = analysis.errors(profile);
        let error = errors.find(|scope| match (scope, symbol) {
            (ErrorScope::Profile, _) | (ErrorScope::MachineType(_), ProfileSymbol::Value(..)) => {
                true
            }
            (ErrorScope::KubernetesVersion(invalid), ProfileSymbol::KubernetesVersion(version)) => {
                invalid.matches(version)
            }
            _ => false,
        });
        let describe = |name, value| describe_capability(&profile.profile, name, value);
        let mut paragraphs: Vec<String> = match symbol {
            _ if error.is_some() => error.map(format_error).into_iter().collect(),
            ProfileSymbol::MachineType(name) => {
                run_match(analysis, profile, [&[name], &[], &[]], None, render_match)
                    .into_iter()
                    .collect()
            }
            ProfileSymbol::Image(name) => {
                run_match(analysis, profile, [&[], &[name], &[]], None, render_match)
                    .into_iter()
                    .collect()
            }
            ProfileSymbol::ImageVersion(image, version) => {
                let names = [&[][..], &[image], &[version]];
                let both = |result: &MappedResult<'_>| {
                    let artifacts = table::render_by_machine_type(result, HOVER_OPTIONS)
                        .as_ref()
                        .map(format_code_block);
                    std::iter::once(render_match(result)).chain(artifacts).collect()
                };
                run_match(analysis, profile, names, None, both).unwrap_or_default()
            }
            ProfileSymbol::KubernetesVersion(version) => {
                let listed = profile
                    .profile
                    .kubernetes_versions
                    .iter()
                    .find(|entry| *entry.version == version);
                let timeline =
                    listed.map(|listed| table::describe_lifecycle(listed, analysis.settings.now));
                let written = occurrence.symbol.name();
                let is_filled = timeline.is_none() || written != version;
                let filled = if is_filled {
                    describe_prefix(analysis, item, profile, written)
                } else {
                    None
                };
                let paragraphs = filled.into_iter().chain(timeline);
                paragraphs.map(|text| escape_paragraph(&text)).collect()
            }
            ProfileSymbol::Capability(name) => describe(name, None).into_iter().collect(),
            ProfileSymbol::Value(name, value) => describe(name, Some(value)).into_iter().collect(),
            ProfileSymbol::VolumeType(_) | ProfileSymbol::Region(_) | ProfileSymbol::Profile(_) => {
                Vec::new()
            }
        };
        paragraphs.extend(describe_users(analysis, profile, symbol, &uses));
        paragraphs
    });
    descriptions.unwrap_or_default()
}

/// Explains which Kubernetes version a prefix resolves to.
fn describe_prefix<'v>(
    analysis: &DocumentAnalysis<'v>,
    item: &'v DecodedObject<'v>,
    profile: &EffectiveProfile<'v>,
    written: &str,
) -> Option<String> {
    pools::with_resolved_shoot(analysis, item, profile, false, |shoot| {
        let pools = shoot.pools.iter().map(|pool| pool.kubernetes);
        let mut versions = std::iter::once(shoot.kubernetes).chain(pools);
        versions
            .find(|version| version.rule.is_some() && version.value.starts_with(written))
            .and_then(resolve_view::describe_default)
    })?
}

/// Lists the users of an entry in a profile or its parent.
fn describe_users<'u>(
    analysis: &DocumentAnalysis<'_>,
    profile: &EffectiveProfile<'_>,
    symbol: ProfileSymbol<'u>,
    uses: &'u UsageIndex<'u>,
) -> Option<String> {
    let key = to_entry_key(symbol)?;
    let mut items = std::iter::once(profile.item).chain(profile.parent);
    let entry = items.find_map(|item| uses.of(item)?.listed(key))?;
    let table = uses_view::UsesView {
        uses,
        sources: analysis.sources,
        filter: uses_view::UsageFilter::All,
        expand: false,
        images: None,
        searched_pools: None,
    };
    Some(escape_paragraph(&table.describe_usage(entry)))
}

/// Renders the output of `cpcap match`.
fn render_match(result: &MappedResult<'_>) -> String {
    format_code_block(&table::render_text(result, None, HOVER_OPTIONS).quiet(true))
}

/// What a worker pool adds to a query.
#[derive(Clone, Copy)]
struct PoolQuery<'p> {
    /// It limits the query if the profile has it.
    region: &'p str,
    /// `None` unless the preview is enabled.
    requirements: Option<WorkerRequirements>,
}

/// Runs a `cpcap match` query.
fn run_match<'v, T>(
    analysis: &DocumentAnalysis<'v>,
    profile: &EffectiveProfile<'v>,
    [machine_types, images, versions]: [&[&str]; 3],
    pool: Option<PoolQuery<'_>>,
    render: impl FnOnce(&MappedResult<'_>) -> T,
) -> Option<T> {
    let names = |names: &[&str]| {
        names.iter().map(|name| NamePattern::parse(name)).collect::<Result<_, _>>()
    };
    let versions = versions.iter().map(|name| VersionPattern::parse(name));
    let query = Query {
        machine_types: names(machine_types).ok()?,
        images: names(images).ok()?,
        versions: versions.collect::<Result<_, _>>().ok()?,
    };
    let requirements = pool.and_then(|pool| pool.requirements);
    let matcher = Matcher::new(&profile.profile).with_requirements(requirements);
    let resolved = query.look_up(&matcher);
    if !resolved.missing.is_empty() {
        return None;
    }
    let mut regions = profile.regions();
    let region = pool.map(|pool| pool.region).filter(|region| regions.contains(region));
    regions.retain(|name| region.is_none_or(|region| region == *name));
    let match_query = MatchQuery {
        asked: query.queried_side(),
        version: query.version(),
        regions: &regions,
        in_regions: region.is_some(),
        bastion: false,
        now: analysis.settings.now,
    };
    let errors = analysis.errors(profile);
    let written = analysis.written(profile);
    let catalog = profile.catalog().map(|catalog| match requirements {
        Some(requirements) => catalog.for_worker(requirements),
        None => catalog,
    });
    let lookup = (&matcher, catalog.as_ref());
    let file = analysis.sources.get(profile.item.file).name();
    let boot_index = profile.index_hardware(&matcher);
    let profile = (profile, &written);
    let result = QueryResult::new(profile, lookup, resolved, match_query, file);
    let result =
        MatchResult::new(result, errors, boot_index, HardwareSplit::MachineTypesAndVersions);
    Some(render(&result.to_mapped()))
}

/// Describes a capability and, given a value, the machine types that support it.
fn describe_capability(
    profile: &CloudProfile<'_>,
    name: &str,
    value: Option<&str>,
) -> Option<String> {
    let definition =
        profile.machine_capabilities.iter().find(|capability| *capability.name == name)?;
    let values = definition.values.iter().map(|value| messages::quoted(value.value));
    let values: Vec<String> = values.collect();
    let mut text = format!(
        "Values of capability {}, in order of preference: {}",
        escape_paragraph(&messages::quoted(name)),
        escape_paragraph(&values.join(", "))
    );
    let Some(value) = value else {
        return Some(text);
    };
    let has = |capabilities: &cpcap_base::model::cloudprofile::Capabilities<'_>| {
        let declared = capabilities.iter().find(|capability| *capability.name == name);
        declared.is_none_or(|capability| {
            capability.values.iter().any(|supported| supported.value == value)
        })
    };
    let types: Vec<&str> = profile
        .machine_types
        .iter()
        .filter(|machine| has(&machine.capabilities))
        .map(|machine| *machine.name)
        .collect();
    text += &format!(
        "\n\nMachine types that support {}: {}",
        escape_paragraph(&messages::quoted(value)),
        escape_paragraph(&messages::quoted_short_list(types.iter().copied(), 8))
    );
    Some(text)
}
