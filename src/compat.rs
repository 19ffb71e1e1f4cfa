//! Undocumented module paths of earlier releases. Code in this crate uses the layered paths.

#[doc(hidden)]
pub use crate::{
    analysis::messages as words,
    base::{threads, yaml},
    check::{rules, suppress},
    cli::lsp::features as lsp,
    gardener::{capability, merge, provider, shoot},
    ops::{add, migrate},
    output::{findings as report, pages as page, schemas as editor},
};

#[doc(hidden)]
pub mod table {
    pub use crate::output::views::{config as settings, match_ as matching, table as matrix, *};
}
