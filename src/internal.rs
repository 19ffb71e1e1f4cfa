//! What the binary, the tests, the benchmarks and the fuzzers need. It is no part of the API, and can
//! change in any release.

pub mod analysis {
    pub mod landscape {
        pub use crate::analysis::landscape::{
            DecodedObject, InputFile, Landscape, ObjectSpec, parse_files,
        };
    }

    pub mod resolution {
        pub mod effective_profile {
            pub use crate::analysis::resolution::effective_profile::EffectiveProfile;
        }

        pub mod extension {
            pub use crate::analysis::resolution::extension::{
                ProfileExtension, ProfileImageReferences,
            };
        }

        pub mod parents {
            pub use crate::analysis::resolution::parents::{
                DefaultedChild, MergedChild, ParentIndex, ParentProfile, as_namespaced,
            };
        }
    }

    pub mod uses {
        pub use crate::analysis::uses::collect;

        pub mod in_use {
            pub use crate::analysis::uses::in_use::{
                ConflictingChange, UsageConflict, cloud_profile_conflicts,
                namespaced_profile_conflicts,
            };
        }

        pub mod version_prefixes {
            pub use crate::analysis::uses::version_prefixes::ResolvedPrefixes;
        }
    }
}

pub mod apply {
    pub use crate::apply::{ApplyRequest, ApplyStatus, SimulatedObject, Store, is_rejection};
}

pub mod base {
    pub mod config {
        pub use crate::base::config::{
            Gates, Operation, ProviderRules, Settings, known_gate, release,
        };

        pub mod baseline {
            pub use crate::base::config::baseline::{Baseline, accept, read};
        }

        pub mod file {
            pub use crate::base::config::file::{
                ConfigProblem, Configuration, KEYS, ValueParsers, read_configuration,
            };
        }

        pub mod risk {
            pub use crate::base::config::risk::RISK_NAMES;
        }
    }

    pub mod deployment {
        pub use crate::base::deployment::ApplyMode;
    }

    pub mod finding {
        pub use crate::base::finding::{ErrorType, Finding, Origin, Severity, Stage};
    }

    pub mod manual {
        pub use crate::base::manual::rule_url;
    }

    pub mod model {
        pub mod canonical {
            pub use crate::base::model::canonical::{SerializationPurpose, object_to_json};
        }

        pub mod cloudprofile {
            pub use crate::base::model::cloudprofile::{
                Capabilities, Capability, CapabilityDefinition, CloudProfile, ExpirableVersion,
                MachineImage, MachineImageVersion,
            };
        }

        pub mod constraint {
            pub use crate::base::model::constraint::{Constraint, Operator};
        }

        pub mod cursor {
            pub use crate::base::model::cursor::{Cursor, Spanned};
        }

        pub mod duration {
            pub use crate::base::model::duration::Duration;
        }

        pub mod lifecycle {
            pub use crate::base::model::lifecycle::Classification;
        }

        pub mod name {
            pub use crate::base::model::name::{
                label_faults, label_value_faults, qualified_name_faults, subdomain_faults,
            };
        }

        pub mod namespaced {
            pub use crate::base::model::namespaced::NamespacedCloudProfile;
        }

        pub mod natural {
            pub use crate::base::model::natural::compare_naturally;
        }

        pub mod normalised {
            pub use crate::base::model::normalised::{cmp_normalised, normalised};
        }

        pub mod object {
            pub use crate::base::model::object::ObjectKind;
        }

        pub mod path {
            pub use crate::base::model::path::{FieldPath, PathStep};
        }

        pub mod quantity {
            pub use crate::base::model::quantity::Quantity;
        }

        pub mod schema {
            pub use crate::base::model::schema::{Shape, Type, root};
        }

        pub mod shape {
            pub use crate::base::model::shape::{ShapeKind, check};
        }

        pub mod shoot {
            pub use crate::base::model::shoot::{ProfileReference, Shoot, Worker};
        }

        pub mod time {
            pub use crate::base::model::time::Time;
        }

        pub mod version {
            pub use crate::base::model::version::Version;
        }
    }

    pub mod source {
        pub use crate::base::source::{FileId, Source, Sources, Span};
    }

    pub mod yaml {
        pub use crate::base::yaml::{
            NodeId, NodeKind, NodeValue, Tree, YamlDocument, decode_text, read, read_by_parser,
            write,
        };
    }
}

pub mod cli {
    pub use crate::cli::{Cli, Exit, Io, main, run, run_parsed};
}

pub mod compare {
    pub mod impact {
        pub use crate::compare::impact::{Impact, ImpactKind};
    }
}

pub mod gardener {
    pub mod capability {
        pub use crate::gardener::capability::{
            BitLayout, CapabilityRow, SelectionOutcome, Vocabulary, WorkerRequirements,
            choose_flavor, select, select_as_documented,
        };

        pub mod worker {
            pub use crate::gardener::capability::worker::WORKER_CAPABILITIES;
        }
    }

    pub mod effective {
        pub use crate::gardener::effective::{canonicalise, default, stored};
    }

    pub mod maintenance {
        pub use crate::gardener::maintenance::{
            AutoUpdate, CandidateExclusion, Cluster, MaintainedPool, Maintenance, MaintenancePlan,
            Outcome, PlanCache, PoolImage, SimulatedWindow, StuckOn, UpdateCause, UpdateFailure,
            UpdateMethod, just_after,
        };
    }

    pub mod matching {
        pub use crate::gardener::matching::{Matcher, NoBastion, select_bastion};
    }

    pub mod merge {
        pub use crate::gardener::merge::{
            DroppedVersions, PreviousState, RawObject, apply_defaults, convert_to_parent_format,
            render,
        };
    }

    pub mod provider {
        pub use crate::gardener::provider::{ALL, Provider, find};

        pub mod azure {
            pub use crate::gardener::provider::azure::PROVIDER;
        }

        pub mod checks {
            pub use crate::gardener::provider::checks::{Decoding, ValidatingComponent};
        }

        pub mod config {
            pub use crate::gardener::provider::config::ProviderImages;
        }

        pub mod fault {
            pub use crate::gardener::provider::fault::{WebhookError, WebhookErrorKind};
        }

        pub mod lookup {
            pub use crate::gardener::provider::lookup::{
                AbsentEntry, Artifact, Catalog, NoArtifact,
            };
        }

        pub mod merge {
            pub use crate::gardener::provider::merge::{VersionMergeStrategy, render};
        }

        pub mod part {
            pub use crate::gardener::provider::part::{
                ProviderConfigSection, Undecodable, Webhook,
            };
        }
    }

    pub mod shoot {
        pub use crate::gardener::shoot::{
            CatalogIdentity, ImageCause, MachineTypeCause, ProfileAvailability, ProfileCatalog,
            ShootError, ShootErrorReason, ShootRequest, admit_shoot,
        };

        pub mod validation {
            pub use crate::gardener::shoot::validation::shoot_config_types;
        }
    }
}

pub mod linter {
    pub mod lint {
        pub use crate::linter::lint::{LintOutcome, lint, lint_parsed, lint_with_context};

        pub mod namespaced {
            pub use crate::linter::lint::namespaced::{
                ChildAdmissionStep, ValidationMode, validate_in_stages,
            };
        }
    }

    pub mod rules {
        pub use crate::linter::rules::{
            ObjectView, ParentContext, ProfileView, ProviderConfigView, Rule, RuleCheck,
            ValidatedPart, all, find,
        };

        pub mod namespaced {
            pub mod view {
                pub use crate::linter::rules::namespaced::view::{
                    NamespacedView, StoredNamespaced,
                };
            }
        }

        pub mod provider {
            pub mod errors {
                pub use crate::linter::rules::provider::errors::report_errors;
            }
        }
    }
}

pub mod lsp {
    pub use crate::lsp::{
        PositionConverter, PositionEncoding, analyze_document, apply_changes, completions, folds,
        hover, lenses, renamable, symbols,
    };
}

pub mod ops {
    pub mod lint {
        pub mod fix {
            pub use crate::ops::lint::fix::{FixJob, FixResult, Patch, fix};
        }
    }

    pub mod migrate {
        pub use crate::ops::migrate::{
            FileRevision, MigrationVerification, PoolChange, PoolImageResult, VerificationRequest,
            prove,
        };
    }
}

pub mod output {
    pub mod findings {
        pub use crate::output::findings::{FindingDisplayOptions, FindingFormat, write};
    }

    pub mod schemas {
        pub use crate::output::schemas::{find, names, provider_config_type};
    }
}
