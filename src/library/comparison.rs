//! Compares two revisions, and gives the verdict of `cpcap diff`.

use std::ops::Deref;

use cpcap_base::config::Settings;
use cpcap_base::source::Sources;
use cpcap_compare::plan::{self, ComparisonStorage, ParsedRevisions, compare_revisions};
use cpcap_compare::verdict::{Assessment, ExitPolicy, LandscapePolicy};
use cpcap_output::views::diff::DiffReport;

/// Compares two revisions. The result borrows intermediate data, so it is passed to `consume`.
///
/// ```
/// use cpcap::config::Settings;
/// use cpcap::diff::{Revisions, ChangeState, diff};
/// use cpcap::impact::{Impact, ImpactKind};
/// use cpcap::landscape::{InputFile, parse_files};
/// use cpcap::model::time::Time;
/// use cpcap::source::{Source, Sources};
///
/// let profile = |zones: &str| {
///     format!("apiVersion: core.gardener.cloud/v1beta1\nkind: CloudProfile\nmetadata: {{name: gcp}}\nspec: {{regions: [{{name: a, zones: {zones}}}]}}\n")
/// };
/// let mut sources = Sources::default();
/// let mut add = |name: &str, text: String| InputFile { file: sources.add(Source::new(name, text)), fault: None };
/// let (old, new) = (add("old.yaml", profile("[{name: a1}, {name: a2}]")), add("new.yaml", profile("[{name: a1}]")));
///
/// let revisions = Revisions {
///     sources: &sources,
///     old: parse_files(&sources, &[old]),
///     new: parse_files(&sources, &[new]),
///     context: Vec::new(),
///     are_files: true,
///     asked: None,
/// };
/// let settings = Settings::at(Time::parse("2027-01-31T00:00:00Z").unwrap());
/// let summary = diff(revisions, &settings, |diff| {
///     assert_eq!(diff.to_json(&sources, &settings).unwrap()["counts"]["removed"], 1);
///     let object = &diff.objects[0];
///     (object.state, object.impacts.iter().map(Impact::kind).collect::<Vec<_>>())
/// });
/// assert_eq!(summary, (ChangeState::Changed, vec![ImpactKind::Removed]));
/// ```
pub fn diff<T>(
    revisions: ParsedRevisions<'_>,
    settings: &Settings,
    consume: impl FnOnce(&Comparison<'_>) -> T,
) -> T {
    let mut storage = ComparisonStorage::default();
    consume(&Comparison(compare_revisions(revisions, settings, &mut storage)))
}

/// The result of [`diff`]. It dereferences to the changed objects, findings and open questions.
pub struct Comparison<'a>(plan::Comparison<'a>);

impl<'a> Deref for Comparison<'a> {
    type Target = plan::Comparison<'a>;

    fn deref(&self) -> &Self::Target {
        &self.0
    }
}

impl Comparison<'_> {
    /// Returns what `cpcap diff --format json` prints under the default policy, including the
    /// verdict, the risks, the timeline and the nodes.
    ///
    /// # Errors
    /// Fails if the report cannot be serialized.
    pub fn to_json(
        &self,
        sources: &Sources,
        settings: &Settings,
    ) -> serde_json::Result<serde_json::Value> {
        let policy = LandscapePolicy::new(None, None, settings.now);
        let exit = ExitPolicy::Report { denied: &[], deny_unknown: false, is_complete: true };
        let assessment = Assessment::new(self, sources, policy, exit);
        serde_json::to_value(DiffReport::new(&assessment, sources))
    }
}
