//! Lint rules. Each rule has one file with its metadata and check, one page under `docs/rules`, and
//! one entry in its group's list. Rules work on typed values; they do no parsing or I/O.

#[macro_use]
mod declaration;

pub(crate) mod capability;

pub mod change;
pub(crate) mod cloudprofile;
pub mod design;
pub mod lifecycle;
mod lookalike;
pub(crate) mod metadata;
pub mod namespaced;
pub(crate) mod older_releases;
pub mod provider;
pub mod schema;
pub mod selection;
pub mod shoot;
pub(crate) mod shoot_errors;
pub mod size;
pub mod suggestions;
pub(crate) mod suppression;
pub mod yaml;

mod dependencies;
mod edit;
mod finding_sink;
mod in_use;
mod meaning;
mod name;
mod paths;
mod report;
mod walk;

use std::collections::{BTreeSet, HashMap};
use std::sync::{Arc, LazyLock};

use cpcap_analysis::landscape::pairing::AmbiguousGroup;
use cpcap_analysis::landscape::rejected_fields::RejectedFields;
use cpcap_analysis::landscape::{DecodedObject, OtherDocument, UnrenderedTemplate};
use cpcap_analysis::messages;
use cpcap_analysis::uses::in_use::UsageConflict;
use cpcap_base::config::baseline::BaselineEntry;
use cpcap_base::config::{ProviderRules, Settings};
use cpcap_base::deployment::ApplyMode;
use cpcap_base::diagnostic::DiagnosticKind;
use cpcap_base::finding::{Finding, Origin, Severity, Stage, Subject};
use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::model::path::{FieldPath, Path};
use cpcap_base::model::time::Time;
use cpcap_base::release::GardenerRelease;
use cpcap_base::source::{FileId, Source, Span};
use cpcap_base::yaml::YamlDocument;
use cpcap_gardener::capability::Vocabulary;
use cpcap_gardener::hardware::Size;
use cpcap_gardener::matching::Matcher;
use cpcap_gardener::provider::part::ProviderConfigSection as ProviderPart;

use crate::rules::finding_sink::FindingSink;
use crate::suppress::Suppression;

pub(crate) use dependencies::FieldDependencies;
pub(crate) use meaning::{Evidence, Invalidation, RuleImplication};
pub(crate) use namespaced::admission::AdmissionView;
pub(crate) use namespaced::view::NamespacedView;
pub use provider::view::ProviderConfigView;
use report::FindingTarget;
pub use report::{FindingBuilder, ParentContext};
pub(crate) use report::{Reporter, WebhookMutation};
pub(crate) use shoot::view::ShootView;

/// A rule's metadata and check. The fields without a comment are described at `rule!`.
#[derive(Debug)]
pub struct Rule {
    /// `group/name`. Describes the problem, and is never reused for a different one.
    pub name: &'static str,
    pub origin: Origin,
    /// The default severity; individual findings may override it.
    pub severity: Severity,
    /// One sentence, without the name.
    pub summary: &'static str,
    /// The cpcap version that introduced the rule.
    pub since: &'static str,
    /// Whether the rule is reliable on a truncated object.
    pub scope: RuleScope,
    /// The other fields that its findings depend on. Ignored for `RuleScope::Part`.
    pub reads: FieldDependencies,
    pub docs: &'static str,
    pub check: RuleCheck,
    pub(crate) verdict: DiagnosticKind,
    pub(crate) invalidates: Invalidation,
    pub(crate) implication: RuleImplication,
    role: Option<RuleRole>,
    pub(crate) evidence: Evidence,
    pub(crate) sizes: &'static [Size],
}

/// How commands other than `lint` treat a rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RuleRole {
    /// Applies only to updates, and reports a forbidden change.
    Update,
    /// Applies only to updates, and reports the effects of a change.
    Change,
    /// Reports checks that were skipped because an object is missing.
    Unchecked,
    /// Reports values that the API server drops on create.
    Dropped,
    /// Reports that Shoots are updated to a withdrawn version.
    Withdrawal,
    /// Reports a parent entry that a NamespacedCloudProfile shadows.
    Shadow,
    /// Reports a lost value or nodes that cannot start, so a change that adds the warning fails.
    Harm,
    /// Reports text without effect, which editors fade.
    Unused,
    /// Reports deprecated syntax, which editors strike through.
    Outdated,
}

/// How much of an object a rule must see.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RuleScope {
    /// The rule validates each value independently.
    Part,
    /// The rule depends on absent fields or on several fields together.
    Whole,
}

/// A rule's check function, by the input it receives.
#[derive(Debug)]
pub enum RuleCheck {
    /// A document as text, before its kind is known.
    Document(fn(&DocumentView<'_>, &mut Reporter<'_>)),
    /// A document that is not a CloudProfile, NamespacedCloudProfile or Shoot.
    Other(fn(&OtherDocument<'_>, &mut Reporter<'_>)),
    /// An object of any of the three kinds: its shape and metadata.
    Object(fn(&ObjectView<'_>, &mut Reporter<'_>)),
    CloudProfile(fn(&ProfileView<'_>, &mut Reporter<'_>)),
    /// A CloudProfile, or a merged NamespacedCloudProfile, for which only findings in its own
    /// manifest are kept. NamespacedCloudProfiles without machine types, volume types and images
    /// are skipped, because these rules read no other list. A rule about Kubernetes versions would
    /// have to extend that condition in `lint::namespaced`.
    Effective(fn(&ProfileView<'_>, &mut Reporter<'_>)),
    /// Anything that the API server validates as a CloudProfile spec: see [`ValidatedPart`].
    Spec(fn(&ProfileView<'_>, &mut Reporter<'_>)),
    /// A CloudProfile or NamespacedCloudProfile, and the Shoots that refer to it.
    Used(fn(&ProfileUsageView<'_>, &mut Reporter<'_>)),
    Namespaced(fn(&NamespacedView<'_>, &mut Reporter<'_>)),
    /// A NamespacedCloudProfile and its parent.
    Admission(fn(&AdmissionView<'_>, &mut Reporter<'_>)),
    /// An error in a Shoot, which `shoot_errors::report_error` or
    /// `shoot::violations` maps to its rule.
    ShootError,
    /// A Shoot and its admission result.
    Shoot(fn(&ShootView<'_>, &mut Reporter<'_>)),
    /// A profile handled by a provider extension, and its `providerConfig`.
    Provided(fn(&ProviderConfigView<'_>, &mut Reporter<'_>)),
    /// An error that `provider::errors` maps to its rule.
    ProviderError,
    /// Reported by the checks against objects of other kinds.
    Neighbors,
    /// A CloudProfile and the stored one that it replaces.
    ProfileUpdate(fn(&ProfileView<'_>, &StoredProfile<'_>, &mut Reporter<'_>)),
    /// A profile update, and the removed entries that are still in use.
    References(fn(&ReferencesView<'_>, &mut Reporter<'_>)),
    /// Objects that cannot be paired with one of several stored objects of the same name.
    Pairing(fn(&AmbiguousGroup<'_>, &mut Reporter<'_>)),
    /// A duplicate object, and the last object with that name in the file.
    Repeated(fn(&DecodedObject<'_>, &DecodedObject<'_>, &mut Reporter<'_>)),
    /// A suppression comment or annotation, and whether it matched.
    Silence(fn(&SuppressionView<'_>, &mut Reporter<'_>)),
    /// Entries of a baseline that match no finding.
    Baseline(fn(&BaselineView<'_>, &mut Reporter<'_>)),
    /// The rule depends on how manifests are rendered or applied, and its module has functions that report it.
    Apply,
}

impl RuleCheck {
    /// Returns the admission stage that rejects this check's findings.
    fn stage(&self, origin: Origin) -> Option<Stage> {
        match origin {
            Origin::Decode => Some(Stage::Decoding),
            Origin::Static => Some(Stage::Validation),
            Origin::Admission => Some(match self {
                // Immutable fields are checked during object validation.
                Self::Object(_) | Self::ProfileUpdate(_) | Self::Namespaced(_) => Stage::Validation,
                _ => Stage::Admission,
            }),
            Origin::Provider => Some(Stage::Extension),
            Origin::Documented
            | Origin::Selection
            | Origin::Design
            | Origin::Time
            | Origin::Size
            | Origin::Change
            | Origin::Input => None,
        }
    }
}

#[derive(Debug)]
pub struct DocumentView<'a> {
    pub document: &'a YamlDocument<'a>,
    pub text: &'a str,
    /// An unrendered template. Set for only one document per file, so that it is reported once.
    pub template: Option<UnrenderedTemplate>,
    /// Whether the document's syntax errors are caused by template markers.
    pub templated: bool,
}

/// A suppression comment or annotation.
#[derive(Debug)]
pub struct SuppressionView<'a> {
    /// The suppression, with the state of each selector.
    pub silence: &'a Suppression,
    /// The file that contains it.
    pub source: &'a Source,
}

/// A baseline entry that matches fewer findings than it records.
#[derive(Debug)]
pub struct BaselineView<'a> {
    pub entry: &'a BaselineEntry,
    /// The number of findings that no longer occur.
    pub count: u64,
    /// The span of the entry in the baseline file.
    pub span: Span,
}

/// An object of any kind.
#[derive(Debug)]
pub struct ObjectView<'a> {
    pub item: &'a DecodedObject<'a>,
    /// The stored object, if any.
    pub old: Option<&'a DecodedObject<'a>>,
    /// `providerConfig`, if the provider is known.
    pub part: Option<&'a ProviderPart<'a>>,
    /// How the object is sent to the API server.
    pub apply_mode: ApplyMode,
    /// The settings of the run.
    pub settings: &'a Settings,
}

/// A profile and the Shoots that reference it.
#[derive(Debug)]
pub struct ProfileUsageView<'a> {
    pub item: &'a DecodedObject<'a>,
    /// The referencing Shoots, in input order.
    pub shoots: &'a [&'a DecodedObject<'a>],
    pub now: Time,
    /// The release that the landscape moves from, if a Gardener upgrade is being checked.
    pub previous_release: Option<GardenerRelease>,
}

/// A profile update and the references that block it.
#[derive(Debug)]
pub struct ReferencesView<'a> {
    /// The spec of the profile, as written.
    pub profile: &'a CloudProfile<'a>,
    pub stored: &'a DecodedObject<'a>,
    /// The added or removed entries that other objects use.
    pub in_use: &'a [UsageConflict<'a>],
    /// The worker pools whose own Kubernetes version is removed.
    pub pinned_pools: &'a [UsageConflict<'a>],
}

/// A CloudProfile as the API server validates it.
#[derive(Debug)]
pub struct ProfileView<'a> {
    pub item: &'a DecodedObject<'a>,
    /// The profile that the API server validates: defaulted, after preparation with
    /// `--operation create`, canonicalised against a stored one.
    pub profile: &'a CloudProfile<'a>,
    pub written: &'a CloudProfile<'a>,
    /// The number of image versions in the whole CloudProfile that lack the flavors required on
    /// create, after the extension's mutating webhook has run.
    pub lacking_flavors: usize,
    /// The paths of `profile` that strict decoding rejects.
    pub refused: &'a RejectedFields,
    pub vocabulary: &'a Vocabulary<'a>,
    /// The matcher for the stored form of `profile`. Set only when a complete profile is validated.
    pub matcher: Option<&'a Matcher<'a, 'a>>,
    /// The stored profile that it replaces, if any.
    pub old: Option<StoredProfile<'a>>,
    /// The part of `profile` to validate.
    pub part: ValidatedPart<'a>,
    /// The settings of the run.
    pub settings: &'a Settings,
}

impl ProfileView<'_> {
    /// The path of the spec.
    pub(crate) fn spec(&self) -> Path<'static> {
        self.part.root()
    }
}

/// A part of a profile. The API server validates parts of a NamespacedCloudProfile with the code
/// for CloudProfiles.
#[derive(Clone, Copy, Debug)]
pub enum ValidatedPart<'a> {
    CloudProfile,
    /// A NamespacedCloudProfile on its own, treated as a CloudProfile without capability
    /// definitions.
    Namespaced {
        /// Whether this is an update, in which case some rules run twice.
        update: bool,
    },
    /// The images and image versions that a NamespacedCloudProfile adds to its parent, indexed by
    /// image.
    Additions(&'a [ImageAddition]),
    /// The result of merging a NamespacedCloudProfile into its parent.
    Merged,
}

/// What a NamespacedCloudProfile's image entry adds to the parent.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ImageAddition {
    Image,
    /// The indices of the added versions.
    Versions(BTreeSet<usize>),
}

impl ValidatedPart<'_> {
    /// The path of the validated spec.
    pub(crate) const fn root(self) -> Path<'static> {
        static STATUS: Path<'static> = Path::new("status");
        match self {
            Self::Merged => STATUS.field("cloudProfileSpec"),
            Self::CloudProfile | Self::Namespaced { .. } | Self::Additions(_) => Path::new("spec"),
        }
    }

    /// Whether it is a profile that must be complete.
    pub(crate) const fn is_whole(self) -> bool {
        matches!(self, Self::CloudProfile | Self::Merged)
    }

    /// Whether all lists are validated, rather than selected images only.
    pub(crate) const fn has_all_lists(self) -> bool {
        !matches!(self, Self::Additions(_))
    }

    /// Whether the image entry itself is validated.
    pub(crate) fn validates_image(self, index: usize) -> bool {
        match self {
            Self::Additions(additions) => additions.get(index) == Some(&ImageAddition::Image),
            _ => true,
        }
    }

    /// Whether the image version rules apply to this version.
    pub(crate) fn validates_version(self, image: usize, version: usize) -> bool {
        match self {
            Self::Additions(additions) => match additions.get(image) {
                Some(ImageAddition::Image) => true,
                Some(ImageAddition::Versions(versions)) => versions.contains(&version),
                None => false,
            },
            _ => true,
        }
    }

    /// Whether the image must have versions, and the additional image version rules apply to them.
    pub(crate) fn validates_additional(self, image: usize) -> bool {
        self.is_whole() || matches!(self, Self::Additions(_)) && self.validates_image(image)
    }
}

#[derive(Clone, Copy, Debug)]
pub struct StoredProfile<'a> {
    pub item: &'a DecodedObject<'a>,
    pub profile: &'a CloudProfile<'a>,
}

/// The rules of each group.
static GROUPS: &[&[&Rule]] = &[
    yaml::RULES,
    schema::RULES,
    metadata::RULES,
    cloudprofile::RULES,
    capability::RULES,
    selection::RULES,
    lifecycle::RULES,
    namespaced::RULES,
    shoot::RULES,
    provider::RULES,
    change::RULES,
    design::RULES,
    size::RULES,
    suppression::RULES,
];

/// All rules, by group and in the order in which they are listed.
pub fn all() -> impl Iterator<Item = &'static Rule> {
    GROUPS.iter().copied().flatten().copied()
}

/// Returns the rules whose check satisfies `wanted`.
pub(crate) fn by_check(wanted: fn(&RuleCheck) -> bool) -> Vec<&'static Rule> {
    all().filter(|rule| wanted(&rule.check)).collect()
}

/// Returns the rules with this role.
pub fn with_role(role: RuleRole) -> impl Iterator<Item = &'static Rule> {
    all().filter(move |rule| rule.role() == Some(role))
}

/// Returns the role of the named rule, if it has one.
#[must_use]
pub fn role(name: &str) -> Option<RuleRole> {
    find(name)?.role()
}

/// Looks up a rule by name. A finding that a command reports itself has no rule.
pub fn find(name: &str) -> Option<&'static Rule> {
    static BY_NAME: LazyLock<HashMap<&str, &Rule>> =
        LazyLock::new(|| all().map(|rule| (rule.name, rule)).collect());
    BY_NAME.get(name).copied()
}

/// Returns the `verdict` that the named rule declares. Any other name is that of a remark.
pub fn find_diagnostic_kind(name: &str) -> DiagnosticKind {
    find(name).map_or(DiagnosticKind::Remark, |rule| rule.verdict)
}

/// Returns what the named rule declares that its error `invalidates`.
pub(crate) fn find_invalidation(name: &str) -> Invalidation {
    find(name).map_or(Invalidation::Entry, |rule| rule.invalidates)
}

impl Rule {
    /// The group: the part of the name before the slash.
    #[must_use]
    pub fn group(&self) -> &'static str {
        self.name.split_once('/').map_or(self.name, |(group, _)| group)
    }

    /// The rule's documentation. For a warning, it ends with the effect on the verdict of `check`.
    pub fn page(&self) -> String {
        let effect = match find_diagnostic_kind(self.name) {
            _ if self.severity != Severity::Warning => return self.docs.to_owned(),
            _ if role(self.name) == Some(RuleRole::Harm) => {
                "A change that adds this warning fails."
            }
            DiagnosticKind::Gap(_) => "This warning turns `✓` into `?` if it bears on the change.",
            DiagnosticKind::Drift => "This warning turns `✓` into `!` if it bears on the change.",
            kind if kind.rules_out_tick() => "A change that adds this warning gets `!`, not `✓`.",
            _ => "A change that adds this warning can still get `✓`.",
        };
        format!("{}\n## In `cpcap check`\n\n{effect}\n", self.docs)
    }

    /// Whether the rule can run on an object that may be truncated.
    pub(crate) fn applies(&self, incomplete: bool) -> bool {
        !incomplete || self.scope == RuleScope::Part
    }

    /// Whether the rule applies only to updates.
    #[must_use]
    pub fn needs_stored(&self) -> bool {
        matches!(role(self.name), Some(RuleRole::Update | RuleRole::Change))
    }

    /// Whether the rule's lack of findings is conclusive. It is not if the rule needs all Shoots, or
    /// stored objects that were not given.
    pub fn is_conclusive(&self, settings: &Settings, has_stored: bool) -> bool {
        let is_checked = match self.check {
            RuleCheck::Provided(_) | RuleCheck::ProviderError => {
                settings.provider_rules != ProviderRules::Off
            }
            RuleCheck::Used(_) | RuleCheck::Silence(_) | RuleCheck::Baseline(_) => false,
            _ => true,
        };
        is_checked && (!self.needs_stored() || has_stored)
    }

    /// Creates a reporter for findings about a parsed object.
    #[must_use]
    pub fn reporter_of<'a>(
        &'static self,
        item: &'a DecodedObject<'_>,
        out: &'a mut Vec<Finding>,
    ) -> Reporter<'a> {
        Reporter::new(
            self,
            item.file,
            FindingTarget::Object(item),
            &item.object.prefix,
            FindingSink::new(out),
        )
    }

    /// Like [`Self::reporter_of`], but keeps the summaries.
    pub fn object_reporter<'a>(
        &'static self,
        item: &'a DecodedObject<'_>,
        out: &'a mut Vec<Finding>,
    ) -> Reporter<'a> {
        Reporter::new(
            self,
            item.file,
            FindingTarget::Object(item),
            &item.object.prefix,
            FindingSink::new(out),
        )
    }

    /// Like [`Self::reporter`], but keeps the summaries.
    pub fn text_reporter<'a>(
        &'static self,
        file: FileId,
        subject: &'a Arc<Subject>,
        prefix: &'a FieldPath,
        out: &'a mut Vec<Finding>,
    ) -> Reporter<'a> {
        Reporter::new(self, file, FindingTarget::Text(subject), prefix, FindingSink::new(out))
    }
}
