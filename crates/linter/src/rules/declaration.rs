//! The macros with which each rule and each group declares itself.

/// Declares the file's `RULE`, and everything that other code needs to know about it. The fields must be in this order.
///
/// | Field | Value |
/// | --- | --- |
/// | `name` | `group/name`, which must match the paths of the file and of its page under `docs/rules` |
/// | `summary` | One sentence that describes the problem |
/// | `since` | The first cpcap version that has the rule |
/// | `origin` | An [`Origin`](cpcap_base::finding::Origin): who objects, such as the API server or cpcap |
/// | `severity` | The default [`Severity`](cpcap_base::finding::Severity) |
/// | `verdict` | Required for a warning. A [`DiagnosticKind`](cpcap_base::diagnostic::DiagnosticKind): what a new warning means for `check`, such as `Mistake(WrongImage)` or `Remark`. `Gap` also tells `lint` that something was not checked |
/// | `invalidates` | Optional, for an error in a profile. An [`Invalidation`](super::Invalidation): the answers that it leaves unknown, if not those about its `Entry` |
/// | `implication` | Optional. A [`RuleImplication`](super::RuleImplication): what a finding means for its object in `lint`, if its severity and stage do not say |
/// | `role` | Optional. A [`RuleRole`](super::RuleRole). A rule that compares with a stored object has `Update` or `Change` |
/// | `evidence` | Optional. An [`Evidence`](super::Evidence), if a finding holds although values are unreadable |
/// | `check` | A [`RuleCheck`](super::RuleCheck): the input, and the function that receives it |
/// | `scope` | Optional. `Part` if the rule is reliable on a truncated object |
/// | `reads` | Optional. Its [`FieldDependencies`](super::FieldDependencies), if they are not its group's `READS` |
/// | `sizes` | Optional. The [`Size`](cpcap_gardener::hardware::Size)s of a machine type that it reads, if they are not those of its group |
///
/// Without `verdict`, an error that is reported as a warning is a `Mistake(Unusable)`, and a note is a
/// `Remark`.
///
/// A rule that only words an error has no function. Its `check` is `ShootError` or `ProviderError`,
/// and its file starts with a link to the code that decides the error.
macro_rules! rule {
    (
        name: $name:literal,
        summary: $summary:literal,
        since: $since:literal,
        origin: $origin:ident,
        severity: $severity:ident,
        $(verdict: $verdict:expr,)?
        $(invalidates: $invalidates:ident,)?
        $(implication: $implication:ident,)?
        $(role: $role:ident,)?
        $(evidence: $evidence:ident,)?
        check: $check:expr,
        $(scope: $scope:ident,)?
        $(reads: $reads:expr,)?
        $(sizes: [$($size:ident),*],)?
    ) => {
        #[doc = $summary]
        #[allow(unreachable_pub, reason = "other crates refer to some rules")]
        pub static RULE: $crate::rules::Rule = {
            #[allow(unused_imports)]
            use $crate::rules::{
                Evidence, FieldDependencies::*, Invalidation, RuleCheck::*, RuleImplication, RuleRole,
                RuleScope,
            };
            $crate::rules::Rule {
                name: $crate::rules::name::checked_name($name, module_path!()),
                origin: cpcap_base::finding::Origin::$origin,
                severity: cpcap_base::finding::Severity::$severity,
                summary: $summary,
                since: $since,
                scope: first_of!($(RuleScope::$scope,)? RuleScope::Whole),
                reads: first_of!($($reads,)? super::READS),
                docs: include_str!(concat!(env!("CPCAP_RULE_PAGES"), "/", $name, ".md")),
                check: $check,
                verdict: {
                    #[allow(unused_imports)]
                    use cpcap_base::{
                        coverage::CoverageGap::*,
                        diagnostic::{DiagnosticKind::*, MistakeKind::*, SideEffect::*},
                    };
                    verdict!($severity $(, $verdict)?)
                },
                invalidates: first_of!($(Invalidation::$invalidates,)? Invalidation::Entry),
                implication: first_of!($(RuleImplication::$implication,)? RuleImplication::ByStage),
                role: first_of!($(Some(RuleRole::$role),)? None),
                evidence: first_of!($(Evidence::$evidence,)? Evidence::Values),
                sizes: first_of!($(&[$(cpcap_gardener::hardware::Size::$size),*],)? super::SIZES),
            }
        };
    };
}

/// Expands to a rule's `verdict`, or else to the default for its severity.
macro_rules! verdict {
    ($severity:ident, $verdict:expr) => {
        $verdict
    };
    (Error) => {
        Mistake(Unusable)
    };
    (Warning) => {
        compile_error!("a warning must declare in `verdict` whether it rules out a green verdict")
    };
    (Note) => {
        Remark
    };
}

/// Lists a group's rules by their modules, in listing order. A leading `sizes: […];` limits the sizes
/// of a machine type that the rules read by default.
macro_rules! rules {
    ($($module:ident),* $(,)?) => {
        rules! { sizes: [Cpu, Memory, Gpu]; $($module),* }
    };
    (sizes: [$($size:ident),*]; $($module:ident),* $(,)?) => {
        const SIZES: &[cpcap_gardener::hardware::Size] =
            &[$(cpcap_gardener::hardware::Size::$size),*];

        /// The group's rules, in listing order.
        pub(crate) static RULES: &[&$crate::rules::Rule] = &[$(&$module::RULE),*];
    };
}

/// Expands to an optional value, or else to its default.
macro_rules! first_of {
    ($first:expr $(, $default:expr)?) => {
        $first
    };
}
