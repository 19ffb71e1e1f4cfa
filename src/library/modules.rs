//! The public modules. Each has an entry point, or the types that the entry points take and return.

/// The settings of a run.
pub mod config {
    pub use crate::base::config::{Gates, Operation, ProviderRules, Settings};
}

/// Compares two revisions.
pub mod diff {
    pub use crate::compare::plan::{
        ChangeState, ChangedObject, Comparison, ParsedRevisions as Revisions,
    };
    pub use crate::library::comparison::diff;
}

/// A profile as the API server stores it.
pub mod effective {
    pub use crate::gardener::effective::stored;
}

/// A problem in a manifest.
pub mod finding {
    pub use crate::base::finding::{
        Edit, ErrorType, Finding, FindingCause, Fix, Label, Origin, Severity, Stage, Subject,
    };
}

/// Applies automatic fixes.
pub mod fix {
    pub use crate::ops::lint::fix::{FixJob, FixResult, fix};
}

/// What a change does.
pub mod impact {
    pub use crate::compare::impact::{AffectedPool, ChangeValue, Impact, ImpactCause, ImpactKind};
}

/// Parses files into objects.
pub mod landscape {
    pub use crate::analysis::landscape::{
        DecodedObject, InputFile, Landscape, ObjectSpec, ParsedFile, parse_files,
    };
}

/// Validates manifests.
pub mod lint {
    pub use crate::linter::lint::{LintOutcome, Summary, lint};
}

/// Simulates maintenance.
pub mod maintain {
    pub use crate::ops::maintain::{
        ForecastOptions, MaintainReport, MaintenanceForecast, forecast_profiles, forecast_shoots,
    };
}

/// A Shoot as maintenance sees it.
pub mod maintenance {
    pub use crate::gardener::maintenance::Cluster;
}

/// Matches images to machine types.
pub mod matching {
    pub use crate::gardener::matching::{
        MatchRequest, Matcher, NamePattern, Query, ValueOrigins, ask,
    };
}

/// The values in manifests.
pub mod model {
    /// Points in time.
    pub mod time {
        pub use crate::base::model::time::{Time, TimeError};
    }
}

/// Finds and merges the profiles that objects refer to.
pub mod resolution {
    /// A profile together with what it inherits.
    pub mod effective_profile {
        pub use crate::analysis::resolution::effective_profile::EffectiveProfile;
    }

    /// Finds the parent of a `NamespacedCloudProfile`.
    pub mod parents {
        pub use crate::analysis::resolution::parents::{ParentIndex, as_namespaced};
    }

    /// A profile that is ready to admit Shoots.
    pub mod prepared {
        pub use crate::analysis::resolution::prepared::PreparedProfile;
    }

    /// Merges a `NamespacedCloudProfile` with its parent.
    pub mod rendered {
        pub use crate::analysis::resolution::rendered::{RenderShape, render};
    }
}

/// Defaults and admits Shoots.
pub mod resolve {
    pub use crate::ops::resolve::{ResolvedFleet, ResolvedShoot, resolve};
}

/// Plans the removal of a profile's entry.
pub mod retire {
    pub use crate::ops::retire::{
        AffectedShoot, EditInputs, RetireRequest, Retirement, RetirementState, retire,
    };
}

/// Files, and positions in them.
pub mod source {
    pub use crate::base::source::{FileId, Place, Source, Sources, Span};
}

/// Finds the Shoots that use each entry of a profile.
pub mod uses {
    pub use crate::analysis::uses::{EntryKey, EntryKind, collect};
}
