//! Everything that a comparison finds. [`Diff`] is the part that the library exposes.

use std::collections::HashSet;
use std::ops::Deref;

use crate::analysis::impact::harm::classify_changes;
use crate::analysis::impact::{Change, ShootRisk};
use crate::analysis::landscape::coverage::Coverage;
use crate::analysis::source_map::SourceMap;
use crate::base::model::object::ObjectKind;
use crate::base::source::{Place, Sources};
use crate::ops::diff::unanalyzed::UnanalyzedField;
use crate::ops::diff::{ChangedObject, Diff, NO_SHOOTS, NodePlan, OpenQuestion};

/// The result of comparing two revisions.
#[derive(Debug)]
pub(crate) struct Comparison<'a> {
    pub diff: Diff<'a>,
    /// One entry for each of `diff.objects`.
    pub details: Vec<ObjectDetails<'a>>,
    /// The Shoots of the new revision. Unknown if a caller of the library has only the `diff`.
    pub coverage: Option<Coverage>,
    pub nodes: NodePlan<'a>,
}

/// What a [`ChangedObject`] holds only as text, or not at all.
#[derive(Debug, Default)]
pub(crate) struct ObjectDetails<'a> {
    /// One entry for each of the object's impacts.
    pub changes: Vec<Change<'a>>,
    /// The harm that the change of this object does to Shoots.
    pub risks: Vec<ShootRisk<'a>>,
    /// The harm to Shoots whose missing NamespacedCloudProfile may inherit from this profile, and
    /// the question that it raises unless the policy accepts it.
    pub orphan_risks: Option<(Vec<ShootRisk<'a>>, OpenQuestion)>,
    pub unanalyzed: Vec<UnanalyzedField>,
    /// Whether the node plan has an entry for the modification of this object.
    pub affects_nodes: bool,
}

/// A changed object with its details.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ComparedObject<'a> {
    object: &'a ChangedObject<'a>,
    pub details: &'a ObjectDetails<'a>,
}

impl<'a> Comparison<'a> {
    pub(crate) fn objects(&'a self) -> impl Iterator<Item = ComparedObject<'a>> {
        let objects = self.diff.objects.iter().zip(&self.details);
        objects.map(|(object, details)| ComparedObject { object, details })
    }

    /// The qualified names of the changed profiles whose Shoots are not in the input.
    pub(crate) fn profiles_without_shoots(&self) -> HashSet<String> {
        let notes = self.diff.notes.iter().filter(|note| note.rule == NO_SHOOTS);
        notes.map(|note| note.subject.qualified()).collect()
    }

    /// Rebuilds a comparison from the part that a caller of the library passes in.
    pub(crate) fn from_released(diff: Diff<'a>) -> Self {
        let details = diff.objects.iter().map(ObjectDetails::from_released);
        Self {
            details: details.collect(),
            coverage: None,
            nodes: NodePlan::default(),
            diff,
        }
    }

    /// Moves the locations in rendered text to their Helm or Kustomize sources.
    pub(super) fn trace_details(&mut self, sources: &Sources) {
        let mut map = SourceMap::new(sources);
        let mut trace = |place: &mut Place| *place = map.trace(*place).unwrap_or(*place);
        for (object, details) in self.diff.objects.iter().zip(&mut self.details) {
            for (impact, change) in object.impacts.iter().zip(&mut details.changes) {
                (change.old, change.new) = (impact.old, impact.new);
            }
            let risks = details.risks.iter_mut().flat_map(|risk| &mut risk.place);
            let fields = details.unanalyzed.iter_mut().map(|field| &mut field.place);
            risks.chain(fields).for_each(&mut trace);
        }
    }
}

impl<'a> ObjectDetails<'a> {
    /// Rebuilds the details of an object that a caller of the library passes in.
    pub(crate) fn from_released(object: &ChangedObject<'a>) -> Self {
        let mut changes: Vec<_> = object.impacts.iter().cloned().map(Change::from).collect();
        classify_changes(&mut changes, object.item.object.kind == ObjectKind::Shoot);
        let unanalyzed = object.not_judged.iter().map(|path| UnanalyzedField {
            section: path.clone(),
            path: path.clone(),
            place: object.item.name_at(),
            values: [None, None],
        });
        Self {
            changes,
            risks: Vec::new(),
            orphan_risks: None,
            unanalyzed: unanalyzed.collect(),
            affects_nodes: false,
        }
    }
}

impl ComparedObject<'_> {
    pub(crate) fn is_shoot(self) -> bool {
        self.item.object.kind == ObjectKind::Shoot
    }
}

impl<'a> Deref for ComparedObject<'a> {
    type Target = &'a ChangedObject<'a>;

    fn deref(&self) -> &Self::Target {
        &self.object
    }
}
