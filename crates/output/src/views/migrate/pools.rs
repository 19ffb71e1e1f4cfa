//! Renders the worker pool comparison of a migration.

use cpcap_analysis::messages::{self, pluralize};
use cpcap_ops::migrate::{PoolChange, PoolImageResult, PoolVerification};
use schemars::JsonSchema;
use serde::Serialize;

use super::MAX_LISTED;

/// The worker pools of Shoots before and after a migration.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct PoolsReport<'a> {
    /// How many Shoots were compared.
    pub shoots: usize,
    /// How many worker pools they have.
    pub pools: usize,
    /// The worker pools whose image changes.
    pub changes: Vec<PoolReport<'a>>,
    /// The Shoots that could not be compared.
    pub unjudged: &'a [String],
}

/// A worker pool whose image changes.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct PoolReport<'a> {
    /// The file of the Shoot.
    pub file: &'a str,
    /// The position of its document in the file, from 0.
    pub document: usize,
    /// The namespace of the Shoot.
    #[serde(skip_serializing_if = "str::is_empty")]
    #[schemars(with = "Option<String>")]
    pub namespace: &'a str,
    /// The name of the Shoot.
    pub shoot: &'a str,
    /// The name of the worker pool.
    pub pool: &'a str,
    /// Its image before the migration.
    pub before: GotReport<'a>,
    /// Its image after the migration.
    pub after: GotReport<'a>,
}

/// The image that a worker pool resolves to.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct GotReport<'a> {
    /// The image.
    pub image: &'a str,
    /// The version of the image.
    pub version: &'a str,
    /// The image reference. Null if there is none or the provider is unsupported.
    pub artifact: Option<&'a str>,
    /// Why there is no image reference.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub no_artifact: Option<&'a str>,
    /// Whether the API server rejects the pool in a new Shoot.
    pub refused: bool,
}

impl<'a> PoolsReport<'a> {
    pub(super) fn new(pools: &'a PoolVerification) -> Self {
        Self {
            shoots: pools.shoots,
            pools: pools.pools,
            changes: pools.changes.iter().map(PoolReport::new).collect(),
            unjudged: &pools.unjudged,
        }
    }
}

impl<'a> PoolReport<'a> {
    fn new(change: &'a PoolChange) -> Self {
        Self {
            file: &change.file,
            document: change.document,
            namespace: &change.namespace,
            shoot: &change.shoot,
            pool: &change.pool,
            before: GotReport::new(&change.before),
            after: GotReport::new(&change.after),
        }
    }
}

impl<'a> GotReport<'a> {
    fn new(result: &'a PoolImageResult) -> Self {
        let lookup = result.artifact.as_ref().map(|lookup| lookup.as_deref());
        Self {
            image: &result.image,
            version: &result.version,
            artifact: lookup.and_then(Result::ok),
            no_artifact: lookup.and_then(Result::err).map(String::as_str),
            refused: result.is_refused,
        }
    }
}

/// Describes the comparison as text.
pub(crate) fn pool_lines(pools: &PoolVerification) -> Vec<String> {
    let mut lines = Vec::new();
    if pools.shoots > 0 {
        lines.push(format!(
            "compared {} in {}; {}",
            pluralize(pools.pools, "worker pool"),
            pluralize(pools.shoots, "Shoot"),
            match pools.changes.len() {
                0 => "all unchanged".to_owned(),

                count => format!("{count} changed"),
            }
        ));
    }
    lines.extend(pools.changes.iter().take(MAX_LISTED).map(|change| {
        format!(
            "  worker pool {} of {}: {} before, {} now",
            messages::quoted(&change.pool),
            messages::describe_shoot(
                &change.namespace,
                &change.shoot,
                &change.file,
                change.document
            ),
            describe_pool_image(&change.before),
            describe_pool_image(&change.after)
        )
    }));
    lines.extend(super::describe_omitted(pools.changes.len()));
    lines.extend(unjudged_line(pools));
    lines
}

/// Lists the Shoots that were not verified.
pub(crate) fn unjudged_line(pools: &PoolVerification) -> Option<String> {
    let count = pools.unjudged.len();
    let names = messages::truncate_list(&pools.unjudged, MAX_LISTED, "and ").join(", ");
    let hint = if count > MAX_LISTED { " (see --format json)" } else { "" };
    let shoots = pluralize(count, "Shoot");
    (count > 0).then(|| format!("{shoots} could not be verified: {names}{hint}"))
}

/// `linux 1.0.0 with ami a`
fn describe_pool_image(result: &PoolImageResult) -> String {
    let artifact = match &result.artifact {
        Some(Ok(artifact)) => format!(" with {artifact}"),
        Some(Err(reason)) => format!(" without an image reference ({reason})"),
        None => String::new(),
    };
    let rejected = if result.is_refused { ", rejected in new Shoots" } else { "" };
    format!("{} {}{artifact}{rejected}", result.image, result.version)
}
