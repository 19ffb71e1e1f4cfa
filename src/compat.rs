//! Module paths of earlier releases. Code in this crate uses the layered paths.

#[doc(hidden)]
pub use crate::{
    analysis::messages as words,
    base::threads,
    check::rules,
    cli::lsp::features as lsp,
    gardener::{capability, merge, provider, shoot},
    ops::{add, migrate},
    output::{findings as report, pages as page, schemas as editor},
};

#[doc(hidden)]
pub mod yaml {
    pub use crate::base::yaml::*;
    pub use crate::edit::fill;
}

#[doc(hidden)]
pub mod table {
    pub use crate::output::views::{config as settings, match_ as matching, *};

    pub mod matrix {
        pub use crate::{ops::table::*, output::views::table::*};
    }
}

/// Re-exports [`crate::analysis::landscape`].
pub mod landscape {
    pub use crate::analysis::landscape::*;
    #[doc(hidden)]
    pub use crate::{
        analysis::resolution::{parents, provided, referred, rendered, usable},
        analysis::uses::{self, dependents, in_use},
        gardener::effective,
    };
}

#[doc(hidden)]
pub mod suppress {
    pub use crate::base::config::baseline::{self, Baseline};
    pub use crate::check::suppress::*;
}
