//! Validates Gardener `CloudProfile`, `NamespacedCloudProfile` and `Shoot` manifests offline.
//!
//! The `cpcap` binary is also a pre-merge gate. `cpcap check` renders two revisions of a repository,
//! simulates the apply, forecasts each Shoot before and after, and passes only what it has seen.
//! It is not part of the library; [`diff::diff`] is the comparison that it builds on.
//!
//! These entry points take manifest text, settings and a reference time. They do not read files, the
//! clock or the environment, do not print, and do not panic on invalid input.
//!
//! | Task | Function |
//! | --- | --- |
//! | Validate manifests | [`lint::lint`] |
//! | Apply automatic fixes | [`fix::fix`] |
//! | Compare two revisions | [`diff::diff`] |
//! | Match images to machine types | [`matching::ask`] |
//! | Default and admit Shoots | [`resolve::resolve`] |
//! | Simulate maintenance | [`maintain::shoots`], [`maintain::profiles`] |
//! | Find the Shoots that use each profile entry | [`uses::collect`] |
//! | Plan the removal of an entry | [`retire::retire`] |
//! | Merge a `NamespacedCloudProfile` with its parent | [`resolution::rendered::render`] |
//!
//! These functions and the types in their signatures are the stable API. Modules hidden from this
//! documentation exist for the binary and the tests. `docs/development/architecture.md` describes
//! the layers.

#![warn(unreachable_pub)]
#![cfg_attr(not(test), warn(clippy::too_many_lines))]

pub mod analysis;
#[doc(hidden)]
mod apply;
pub mod base;
#[doc(hidden)]
pub mod cli;
mod compare;
mod edit;
pub mod gardener;
mod host;
mod input;
mod linter;
#[doc(hidden)]
pub mod lsp;
pub mod ops;
#[doc(hidden)]
pub mod output;

mod compat;

pub use analysis::{resolution, uses};
pub use base::{config, finding, model, source};
pub use compat::*;
pub use gardener::{effective, maintenance, matching};
pub use linter::lint;
pub use ops::lint::fix;
pub use ops::{diff, maintain, resolve, retire};

/// The URL of a rule's documentation, if `CPCAP_DOCS_URL` was set at compile time.
#[must_use]
pub fn docs_url(rule: &str) -> Option<String> {
    option_env!("CPCAP_DOCS_URL").map(|base| format!("{}/{rule}", base.trim_end_matches('/')))
}
