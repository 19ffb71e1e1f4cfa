//! Module paths, methods and derived values of earlier releases. Code in this crate uses the layered paths.

mod comparison;
mod impact_risks;
mod impacts;
mod maintenance;
mod methods;
mod verdict;

pub use crate::compare::impact;
#[doc(hidden)]
pub use crate::{
    analysis::messages as words,
    base::threads,
    gardener::{capability, merge, provider, shoot},
    ops::{add, migrate},
    output::{findings as report, pages as page, schemas as editor},
};

#[doc(hidden)]
pub mod rules {
    pub use crate::linter::rules::*;

    pub mod causes {
        pub use crate::linter::lint::causes::rule_pairs::{link_causes, link_causes as trace};
    }
}

/// Linting and automatic fixes. The same modules are at the crate root.
pub mod check {
    pub use crate::linter::lint;
    #[doc(hidden)]
    pub use {super::rules, crate::linter::suppress};

    #[doc(hidden)]
    pub mod apply {
        pub use crate::apply::*;
    }
    pub use crate::ops::lint::fix;
}

#[doc(hidden)]
pub mod yaml {
    pub use crate::base::yaml::*;
    pub use crate::base::yaml::{
        AnnotationStep as Step, JsonSizes as Sizes, MappingEntries as Entries,
        MappingEntry as Entry, NodeKind as Kind, NodeValue as Value, SyntaxProblem as Problem,
        TemplateEngine as Engine, TemplateMarker as Template, TreeStep as Turn,
        YamlDocument as Document,
    };
    pub use crate::edit::fill;
}

#[doc(hidden)]
pub mod table {
    pub use crate::output::views::{config as settings, match_ as matching, *};

    pub mod matrix {
        pub use self::{
            ArtifactAvailability as Found, CellValue as Mark, EmptyTable as Empty,
            ProfileTable as Sheet, RegionRowDetails as Listed, RegionalArtifact as Placed,
            TableColumn as Column, TableDisplayOptions as Look, TableFilters as Filters,
            TableKind as Kind, TableOptions as Options, TableRow as Row, TableSubject as Subject,
            build_core_table as sheet, build_table as of_profile, unmatched_patterns as unmatched,
        };
        pub use crate::{ops::table::*, output::views::table::*};
    }
}

/// Re-exports [`crate::analysis::landscape`].
pub mod landscape {
    pub use crate::analysis::landscape::*;
    #[doc(hidden)]
    pub use crate::{
        analysis::resolution::{
            effective_profile as usable, extension as provided, parents, rendered,
            shoot_profiles as referred,
        },
        analysis::uses::{self, dependents, in_use},
        gardener::effective,
    };
}

#[doc(hidden)]
pub mod suppress {
    pub use crate::base::config::baseline::{self, Baseline};
    pub use crate::linter::suppress::*;
}
