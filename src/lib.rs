//! `cpcap` checks Gardener `CloudProfile`s, `NamespacedCloudProfile`s and `Shoot`s offline.
//!
//! Texts become objects ([`landscape`]), references are resolved among them ([`resolution`]), and
//! each question is a function over what was read. None of them reads files, the clock or the
//! environment, prints, or panics on bad input:
//!
//! | question | answer |
//! | --- | --- |
//! | what the server would refuse, and what else is wrong | [`lint::lint`] |
//! | which of that can be fixed, and how | [`fix::fix`] |
//! | what a change does | [`diff::diff`] |
//! | which images fit which machine types | [`matching::ask`] |
//! | what the server makes of Shoots, and whether it admits them | [`resolve::resolve`] |
//! | what maintenance does to Shoots | [`maintain::shoots`] |
//! | what a profile alone says about maintenance | [`maintain::profiles`] |
//! | who uses what of a profile | [`uses::collect`] |
//! | how an entry leaves a profile | [`retire::retire`] |
//! | what a `NamespacedCloudProfile` becomes | [`resolution::rendered::render`] |
//!
//! The names above, and the types in their signatures, are what this library promises. Other
//! modules are public only as far as the binary and the tests need them, are left out of this
//! documentation, and change without notice. The order of the modules and the way data flows
//! through them are described in `docs/design.md`.

pub mod analysis;
pub mod base;
pub mod check;
#[doc(hidden)]
pub mod cli;
mod edit;
pub mod gardener;
pub mod ops;
#[doc(hidden)]
pub mod output;

mod compat;

pub use analysis::{impact, resolution, uses};
pub use base::{config, finding, model, source};
pub use check::{fix, lint};
pub use compat::*;
pub use gardener::{effective, maintenance, matching};
pub use ops::{diff, maintain, resolve, retire};

/// The page of a rule, for builds that name a place (`CPCAP_DOCS_URL` at compile time); `cpcap
/// explain` always has the pages.
#[must_use]
pub fn docs_url(rule: &str) -> Option<String> {
    option_env!("CPCAP_DOCS_URL").map(|base| format!("{}/{rule}", base.trim_end_matches('/')))
}
