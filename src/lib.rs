//! Validates Gardener `CloudProfile`, `NamespacedCloudProfile` and `Shoot` manifests offline.
//!
//! # Lint a profile
//!
//! ```
#![doc = include_str!("../examples/lint.rs")]
//! ```
//!
//! # Select a flavor and a provider image
//!
//! ```
#![doc = include_str!("../examples/select_flavor.rs")]
//! ```
//!
//! In a checkout, run them with `cargo run --example lint` and `cargo run --example select_flavor`.
//!
//! # Other tasks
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
//! | Simulate maintenance | [`maintain::forecast_shoots`], [`maintain::forecast_profiles`] |
//! | Find the Shoots that use each profile entry | [`uses::collect`] |
//! | Plan the removal of an entry | [`retire::retire`] |
//! | Merge a `NamespacedCloudProfile` with its parent | [`resolution::rendered::render`] |
//!
//! `cpcap check` reads git and runs renderers, so it is not part of the library; it builds on
//! [`diff::diff`].
//!
//! [`ManifestSet`], these functions and the types in their signatures are the whole API.
//! `docs/development/architecture.md` describes the layers behind it.

#![warn(missing_docs)]
#![cfg_attr(not(test), warn(clippy::too_many_lines))]

// For the binary and its tests. It is no part of the API.
#[doc(hidden)]
pub mod cli;
mod library;

pub use library::modules::*;
pub use library::{ImageError, ImageQuery, ManifestSet, SelectedImage};
