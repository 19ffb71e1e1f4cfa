//! Navigates a manifest and collects violations.
//!
//! A [`ShootField`] remembers how it was reached, so a path is built only when an error is
//! reported. Reading a field whose value is unknown (a template expression, a value of the wrong
//! type) suppresses the rest of the current check. Checks therefore need not list their inputs.

use std::cell::{Cell, RefCell};
use std::fmt::Display;

use cpcap_base::config::Preview;
use cpcap_base::finding::ErrorType;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::path::{FieldPath, PathStep};
use cpcap_base::model::spelling;
use cpcap_base::release::GardenerRelease;
use cpcap_base::revisions::Revisions;
use cpcap_base::secrets::{ManifestText, ValueContext};
use cpcap_base::yaml::{NodeId, NodeValue};
use foldhash::HashMap;
use serde_json::Value as Json;

use super::unknown_values::{UnknownTree, UnknownValues};
use super::violation::{RelatedField, Remedy, ValidationPhase, Violation, ViolationKind};
use crate::field_support::{FieldClassifier, FieldSupport, UnknownField};

#[derive(Clone, Copy)]
enum TrailStep {
    /// One or more field names, separated by dots.
    Names(&'static str),
    Index(usize),
    Key(NodeId),
}

const ROOT: usize = usize::MAX;

/// The state shared by all checks of one Shoot.
pub(super) struct ViolationCollector<'a> {
    /// Every step taken so far, with the position of the step before it.
    trail: RefCell<Vec<(usize, TrailStep)>>,
    violations: RefCell<Vec<Violation>>,
    unknown: Revisions<Option<&'a dyn UnknownValues>>,
    unknown_trees: Revisions<Option<UnknownTree<'a>>>,
    /// Whether the current check has read an unknown value.
    uncertain: Cell<bool>,
    phase: Cell<ValidationPhase>,
    phase_failed: Cell<bool>,
    deferred: Cell<bool>,
    /// Classifies the unknown fields of the new Shoot.
    pub fields: FieldClassifier<'a>,
    pub preview: Preview,
    /// The unknown fields that the extensions have, or may have.
    pub unchecked: RefCell<Vec<(UnknownField, FieldSupport)>>,
}

impl<'a> ViolationCollector<'a> {
    pub(crate) fn new(
        unknown: Revisions<Option<&'a dyn UnknownValues>>,
        fields: FieldClassifier<'a>,
        preview: Preview,
    ) -> Self {
        Self {
            preview,
            trail: RefCell::new(Vec::with_capacity(256)),
            violations: RefCell::default(),
            unknown,
            unknown_trees: unknown.map(|values| values.map(UnknownTree::new)),
            uncertain: Cell::new(false),
            phase: Cell::new(ValidationPhase::Static),
            phase_failed: Cell::new(false),
            deferred: Cell::new(false),
            fields,
            unchecked: RefCell::default(),
        }
    }

    pub(crate) fn release(&self) -> GardenerRelease {
        self.fields.release
    }

    /// Whether the Gardener release may accept names that cpcap does not know.
    pub(crate) fn is_newer_release(&self) -> bool {
        self.fields.release.is_newer_than_known()
    }

    pub(crate) fn root(&'a self, cursor: Cursor<'a>, is_old: bool) -> ShootField<'a> {
        let Revisions { old, new } = &self.unknown_trees;
        let unknown = if is_old { old } else { new }.as_ref();
        ShootField { collector: self, cursor, step: ROOT, is_old, is_unknown: false, unknown }
    }

    pub(crate) fn begin(&self, phase: ValidationPhase) {
        self.phase.set(phase);
        self.phase_failed.set(false);
        self.deferred.set(false);
    }

    /// Marks a point at which the server returns if it has found an error. Returns whether it has.
    pub(crate) fn stop_on_error(&self) -> bool {
        if self.phase_failed.get() {
            self.defer_remaining();
        }
        self.phase_failed.get()
    }

    pub(crate) fn defer_remaining(&self) {
        self.deferred.set(true);
    }

    /// Runs a check whose unknown inputs do not affect the checks after it.
    pub(crate) fn isolate<T>(&self, check: impl FnOnce() -> T) -> T {
        let uncertain = self.uncertain.get();
        let result = check();
        self.uncertain.set(uncertain);
        result
    }

    pub(crate) fn count(&self) -> usize {
        self.violations.borrow().len()
    }

    /// Runs `check`, replacing the prefix `from` of the paths that it reports with `to`.
    pub(crate) fn report_under(
        &self,
        from: ShootField<'_>,
        to: impl Into<FieldPath>,
        check: impl FnOnce(),
    ) {
        let start: usize = self.count();
        self.isolate(check);
        if self.count() == start {
            return;
        }
        let to: FieldPath = to.into();
        for violation in &mut self.violations.borrow_mut()[start..] {
            if let Some(rest) = violation.reported_path.below(&from.path()) {
                violation.reported_path = to.clone().join(&FieldPath::of(rest));
            }
        }
    }

    /// Runs `check` as part of another phase, whose violations have no field errors.
    pub(crate) fn report_in<T>(&self, phase: ValidationPhase, check: impl FnOnce() -> T) -> T {
        let current = self.phase.replace(phase);
        let has_failed = self.phase_failed.get();
        let is_deferred = self.deferred.replace(false);
        let start = self.count();
        let result = self.isolate(check);
        for violation in &mut self.violations.borrow_mut()[start..] {
            if violation.phase == phase {
                violation.error_type = None;
            }
        }
        self.phase.set(current);
        self.phase_failed.set(has_failed);
        self.deferred.set(is_deferred);
        result
    }

    /// Runs checks that were never recorded, so that the types of their errors are unknown.
    pub(crate) fn report_untyped(&self, check: impl FnOnce()) {
        self.report_amended(check, |violation| violation.error_type = None);
    }

    /// Runs `check`, and applies `amend` to each violation that it reports.
    pub(crate) fn report_amended(&self, check: impl FnOnce(), amend: impl Fn(&mut Violation)) {
        let start = self.count();
        self.isolate(check);
        for violation in &mut self.violations.borrow_mut()[start..] {
            amend(violation);
        }
    }

    /// Counts an error that is recorded elsewhere as an error of the current phase.
    pub(crate) fn mark_failed(&self) {
        self.phase_failed.set(true);
    }

    pub(crate) fn is_deferring(&self) -> bool {
        self.deferred.get()
    }

    pub(crate) fn take(&self) -> Vec<Violation> {
        self.violations.take()
    }
}

/// A field of the new or old Shoot, which may be absent.
#[derive(Clone, Copy)]
pub(super) struct ShootField<'a> {
    pub collector: &'a ViolationCollector<'a>,
    cursor: Cursor<'a>,
    step: usize,
    is_old: bool,
    is_unknown: bool,
    /// `None` if all of this field is known.
    unknown: Option<&'a UnknownTree<'a>>,
}

impl<'a> ShootField<'a> {
    #[inline(always)]
    fn child(&self, cursor: Cursor<'a>, step: TrailStep) -> Self {
        let mut trail = self.collector.trail.borrow_mut();
        let mut child = Self { cursor, step: trail.len(), ..*self };
        trail.push((self.step, step));
        drop(trail);
        if let Some(unknown) = self.unknown {
            child.unknown = self.follow_unknown(unknown, step);
            child.is_unknown = child.unknown.is_some_and(|unknown| unknown.is_unknown);
        }
        child
    }

    #[cold]
    fn follow_unknown(
        &self,
        unknown: &'a UnknownTree<'a>,
        step: TrailStep,
    ) -> Option<&'a UnknownTree<'a>> {
        match step {
            TrailStep::Names(names) => {
                let mut names = names.split('.').filter(|name| !name.is_empty());
                names.try_fold(unknown, UnknownTree::field)
            }
            TrailStep::Index(index) => unknown.item(index),
            TrailStep::Key(key) => unknown.field(self.cursor.tree().key(key)),
        }
    }

    fn unknown_values(&self) -> Option<&'a dyn UnknownValues> {
        let Revisions { old, new } = self.collector.unknown;
        if self.is_old { old } else { new }
    }

    /// Follows a dotted path of field names.
    #[inline(always)] // Lets the compiler split the literal path.
    pub(crate) fn get(&self, names: &'static str) -> Self {
        self.follow(names, split_path(names).0.len())
    }

    fn follow(&self, names: &'static str, first_length: usize) -> Self {
        let mut rest = names.get(first_length + 1..).unwrap_or_default();
        let mut cursor = match first_length {
            0 => self.cursor,
            _ => self.cursor.field(&names[..first_length]),
        };
        while cursor.node().is_some() && !rest.is_empty() {
            let (name, tail) = split_path(rest);
            cursor = cursor.field(name);
            rest = tail;
        }
        self.child(cursor, TrailStep::Names(names))
    }

    /// Like [`get`](Self::get), but `None` if the field is absent or null.
    #[inline(always)]
    pub(crate) fn find(&self, names: &'static str) -> Option<Self> {
        if self.lacks(names) { None } else { Some(self.get(names)).filter(Self::is_set) }
    }

    #[inline(always)]
    pub(crate) fn has(&self, names: &'static str) -> bool {
        !self.lacks(names) && self.get(names).is_set()
    }

    /// A quick test for a field that is known to be absent, as most are.
    #[inline(always)]
    fn lacks(&self, names: &'static str) -> bool {
        let first = split_path(names).0;
        self.unknown.is_none() && !first.is_empty() && !self.cursor.may_have(first)
    }

    /// Looks up a map key, which may contain dots.
    pub(crate) fn key(&self, key: &'static str) -> Self {
        match self.cursor.node().and_then(|node| self.cursor.tree().get(node, key)) {
            Some(entry) => {
                self.child(self.cursor.entry(entry.key, entry.value), TrailStep::Key(entry.key))
            }
            None => self.child(self.cursor.field(key), TrailStep::Names(key)),
        }
    }

    pub(crate) fn items(self) -> impl ExactSizeIterator<Item = Self> {
        let cursor = self.read();
        let nodes = cursor.node().map_or(&[][..], |node| cursor.tree().items(node));
        nodes
            .iter()
            .enumerate()
            .map(move |(index, node)| self.child(cursor.item(*node), TrailStep::Index(index)))
    }

    pub(crate) fn entries(self) -> impl Iterator<Item = (&'a str, Self)> {
        let cursor = self.read();
        let tree = cursor.tree();
        cursor.node().into_iter().flat_map(|node| tree.entries(node)).map(move |entry| {
            let value = cursor.entry(entry.key, entry.value);
            (tree.key(entry.key), self.child(value, TrailStep::Key(entry.key)))
        })
    }

    pub(crate) fn texts(self) -> impl Iterator<Item = &'a str> {
        self.items().map(|item| item.text())
    }

    /// Returns the value, and records that the current check depends on it.
    pub(crate) fn read(&self) -> Cursor<'a> {
        if self.is_unknown {
            self.collector.uncertain.set(true);
        }
        self.cursor
    }

    /// Like [`find`](Self::find), for a check that does not read the value. A template counts as set.
    pub(crate) fn find_present(&self, names: &'static str) -> Option<Self> {
        let mut field = self.get(names);
        field.is_unknown &=
            !matches!(field.cursor.value(), NodeValue::String(text) if !text.is_empty());
        Some(field).filter(Self::is_set)
    }

    pub(crate) fn is_unknown(&self) -> bool {
        self.is_unknown
    }

    /// Whether the value at a path from the root of the same Shoot is unknown.
    pub(crate) fn is_unknown_at(&self, path: &FieldPath) -> bool {
        self.unknown_values().is_some_and(|unknown| unknown.covers(path))
    }

    pub(crate) fn is_set(&self) -> bool {
        self.read().is_set()
    }

    /// Whether the field is unset, `""`, `[]` or `{}`.
    pub(crate) fn is_empty(&self) -> bool {
        match self.read().value() {
            NodeValue::Null => true,
            NodeValue::String(text) => text.is_empty(),
            NodeValue::Sequence => self.items().len() == 0,
            NodeValue::Mapping => self.entries().next().is_none(),
            _ => false,
        }
    }

    pub(crate) fn optional_text(&self) -> Option<&'a str> {
        self.read().optional_string().value
    }

    pub(crate) fn text(&self) -> &'a str {
        self.optional_text().unwrap_or_default()
    }

    pub(crate) fn integer(&self) -> Option<i64> {
        self.read().integer().value
    }

    pub(crate) fn is_true(&self) -> bool {
        self.read().value() == NodeValue::Bool(true)
    }

    pub(crate) fn is_false(&self) -> bool {
        self.read().value() == NodeValue::Bool(false)
    }

    pub(crate) fn to_json(self) -> Json {
        if self.unknown_values().is_some_and(|unknown| unknown.touches(&self.path())) {
            self.collector.uncertain.set(true);
        }
        self.cursor.node().map_or(Json::Null, |node| self.cursor.tree().to_json(node))
    }

    /// Compares decoded values, in which an omitted field equals its zero value.
    pub(crate) fn differs(&self, other: ShootField<'_>) -> bool {
        match (self.read().value(), other.read().value()) {
            (NodeValue::Null, NodeValue::Null) => false,
            (NodeValue::String(left), NodeValue::String(right)) => left != right,
            _ => without_zero_values(self.to_json()) != without_zero_values(other.to_json()),
        }
    }

    pub(crate) fn path(&self) -> FieldPath {
        let trail = self.collector.trail.borrow();
        let steps: Vec<_> =
            std::iter::successors(trail.get(self.step), |(parent, _)| trail.get(*parent)).collect();
        steps.iter().rev().fold(FieldPath::ROOT, |path, (_, step)| match *step {
            TrailStep::Names(names) => path.join(&names.into()),
            TrailStep::Index(index) => path.index(index),
            TrailStep::Key(key) => path.field(self.cursor.tree().key(key)),
        })
    }

    /// The path of a map entry in the `map[key]` notation.
    pub(crate) fn subscript_path(&self, key: &str) -> FieldPath {
        let path = self.path();
        path.parent().unwrap_or_default().field(&format!("{}[{key}]", path.last_name()))
    }

    /// The quoted end of the path, which is enough to identify the field in a message.
    pub(crate) fn label(&self) -> String {
        let path = self.path();
        let steps = path.steps();
        let last_name = |steps: &[PathStep]| steps.iter().rposition(|step| step.name().is_some());
        let mut start = last_name(steps).unwrap_or(0);
        // Short names such as `type` and `enabled` mean little without their parent.
        if path.last_name().len() < 8 {
            start = last_name(&steps[..start]).unwrap_or(start);
        }
        format!("`{}`", FieldPath::of(&steps[start..]))
    }

    /// Records a violation. The message is the field's label followed by `predicate`.
    pub(crate) fn report(
        &self,
        kind: ViolationKind,
        error_type: Option<ErrorType>,
        predicate: &dyn Display,
    ) -> ViolationHandle<'a> {
        let value = self.optional_text();
        let collector = self.collector;
        if collector.uncertain.get() {
            return ViolationHandle(None);
        }
        let phase = if kind == ViolationKind::UpgradeBlocker {
            ValidationPhase::Upgrade
        } else {
            collector.phase_failed.set(true);
            collector.phase.get()
        };
        let is_collection = matches!(self.cursor.value(), NodeValue::Mapping | NodeValue::Sequence);
        collector.violations.borrow_mut().push(Violation {
            kind,
            phase,
            error_type,
            reported_path: self.path(),
            manifest_path: self.path(),
            span: if is_collection { self.cursor.at() } else { self.cursor.span() },
            value: value.filter(|text| !text.is_empty()).map(str::to_owned),
            message: format!("{} {predicate}", self.label()),
            help: None,
            related: None,
            remedy: None,
            deferred: collector.deferred.get() && phase != ValidationPhase::Upgrade,
        });
        ViolationHandle(Some(&collector.violations))
    }

    /// Records a warning, or a rejection that has no field error.
    pub(crate) fn flag(&self, kind: ViolationKind, predicate: impl Display) -> ViolationHandle<'a> {
        self.report(kind, None, &predicate)
    }

    /// Records a warning in any phase.
    pub(crate) fn warn(&self, kind: ViolationKind, predicate: impl Display) -> ViolationHandle<'a> {
        self.collector.report_in(ValidationPhase::Warning, || self.flag(kind, predicate))
    }

    pub(crate) fn invalid(
        &self,
        kind: ViolationKind,
        predicate: impl Display,
    ) -> ViolationHandle<'a> {
        self.report(kind, Some(ErrorType::Invalid), &predicate)
    }

    pub(crate) fn forbidden(
        &self,
        kind: ViolationKind,
        predicate: impl Display,
    ) -> ViolationHandle<'a> {
        self.report(kind, Some(ErrorType::Forbidden), &predicate)
    }

    /// Records an error with a whole `message`, for which the field's label is not enough.
    pub(crate) fn reject(
        &self,
        kind: ViolationKind,
        error_type: ErrorType,
        message: String,
    ) -> ViolationHandle<'a> {
        self.report(kind, Some(error_type), &"").update(|violation| violation.message = message)
    }

    pub(crate) fn required(&self, predicate: impl Display) -> ViolationHandle<'a> {
        self.report(ViolationKind::Missing, Some(ErrorType::Required), &predicate)
    }

    pub(crate) fn unsupported(&self, predicate: impl Display) -> ViolationHandle<'a> {
        self.report(ViolationKind::Unsupported, Some(ErrorType::NotSupported), &predicate)
    }

    pub(crate) fn duplicate_of(&self, first: ShootField<'_>) -> ViolationHandle<'a> {
        let predicate = format!("duplicates {}", first.label());
        self.report(ViolationKind::Duplicate, Some(ErrorType::Duplicate), &predicate)
            .related(first, "first defined here")
    }

    pub(crate) fn require_one_of(&self, supported: &[&'static str]) -> ViolationHandle<'a> {
        let text = self.text();
        if supported.contains(&text) {
            return ViolationHandle(None);
        }
        let predicate = match text {
            "" if !self.is_set() => "is required".to_owned(),
            _ => format!("does not support the value `{text}`"),
        };
        self.unsupported(predicate)
            .help(format!("supported values: {}", supported.join(", ")))
            .remedy(
                spelling::unique_closest_match(text, supported.iter().copied())
                    .map(Remedy::ReplaceValue),
            )
    }

    /// Reports the field as changed from `old`.
    pub(crate) fn immutable(&self, old: ShootField<'_>) -> ViolationHandle<'a> {
        let predicate = match old.optional_text() {
            Some(text) => {
                let previous = ManifestText::new(ValueContext::locate(old.cursor), text.to_owned());
                format!("is immutable (was `{previous}`)")
            }
            None if old.is_set() => "is immutable".to_owned(),
            None => "is immutable (was not set)".to_owned(),
        };
        self.invalid(ViolationKind::Immutable, predicate)
            .related(old, "previous value")
            .help("revert the change, or create a new Shoot")
    }

    /// Reports each of the fields below this one that differs from its counterpart below `old`.
    pub(crate) fn require_unchanged(&self, old: ShootField<'_>, paths: &[&'static str]) {
        for path in paths {
            let new = self.get(path);
            let old = old.get(path);
            self.collector.isolate(|| new.differs(old).then(|| new.immutable(old)));
        }
    }

    /// Like [`require_unchanged`](Self::require_unchanged), for strings that are not pointers in Go,
    /// so that an empty value equals an omitted one.
    pub(crate) fn require_unchanged_text(&self, old: ShootField<'_>, paths: &[&'static str]) {
        for path in paths {
            if self.get(path).text() != old.get(path).text() {
                self.get(path).immutable(old.get(path));
            }
        }
    }

    /// Like [`require_unchanged`](Self::require_unchanged), but an unset field may be set.
    pub(crate) fn require_unchanged_once_set(&self, old: ShootField<'_>, paths: &[&'static str]) {
        for path in paths.iter().filter(|path| old.has(path)) {
            self.require_unchanged(old, &[path]);
        }
    }
}

/// Splits a dotted path after its first name.
#[inline(always)]
pub(super) fn split_path(path: &str) -> (&str, &str) {
    // The `release` profile does not inline `position`, and every check of a Shoot calls this.
    let bytes = path.as_bytes();
    let mut offset = 0;
    while offset < bytes.len() {
        if bytes[offset] == b'.' {
            return (&path[..offset], &path[offset + 1..]);
        }
        offset += 1;
    }
    (path, "")
}

fn without_zero_values(mut value: Json) -> Json {
    match &mut value {
        Json::Array(items) if items.is_empty() => return Json::Null,
        Json::Array(items) => {
            for item in items {
                *item = without_zero_values(item.take());
            }
        }
        Json::Object(fields) => fields.retain(|name, field| {
            *field = without_zero_values(field.take());
            // Other booleans are pointers in Go, so `false` differs from unset.
            !(field.is_null() || *field == "" || name == "enabled" && *field == false)
        }),
        _ => {}
    }
    value
}

/// Detects repeated values.
#[derive(Default)]
pub(super) struct SeenValues<'a>(HashMap<&'a str, ShootField<'a>>);

impl<'a> SeenValues<'a> {
    /// Records `field` under `key`, and returns the earlier field with that key, if any.
    pub(crate) fn insert(&mut self, key: &'a str, field: ShootField<'a>) -> Option<ShootField<'a>> {
        let first = *self.0.entry(key).or_insert(field);
        (first.step != field.step).then_some(first)
    }

    pub(crate) fn require_unique(
        &mut self,
        key: &'a str,
        field: ShootField<'a>,
    ) -> ViolationHandle<'a> {
        self.insert(key, field).map_or(ViolationHandle(None), |first| field.duplicate_of(first))
    }
}

/// Adds details to the violation that was just recorded. Does nothing if there was none.
#[derive(Clone, Copy, Default)]
pub(super) struct ViolationHandle<'a>(Option<&'a RefCell<Vec<Violation>>>);

impl ViolationHandle<'_> {
    pub(crate) fn update(self, change: impl FnOnce(&mut Violation)) -> Self {
        if let Some(violations) = self.0
            && let Some(violation) = violations.borrow_mut().last_mut()
        {
            change(violation);
        }
        self
    }

    pub(crate) fn is_reported(self) -> bool {
        self.0.is_some()
    }

    pub(crate) fn help(self, help: impl Into<String>) -> Self {
        self.update(|violation| violation.help = Some(help.into()))
    }

    pub(crate) fn error_type(self, error_type: ErrorType) -> Self {
        self.update(|violation| violation.error_type = Some(error_type))
    }

    /// Sets the rejected text, if that is not the field's value.
    pub(crate) fn value(self, text: &str) -> Self {
        self.update(|violation| violation.value = (!text.is_empty()).then(|| text.to_owned()))
    }

    /// Offers to remove the field.
    pub(crate) fn removable(self) -> Self {
        self.remedy(Some(Remedy::Remove))
    }

    pub(crate) fn remedy(self, remedy: Option<Remedy>) -> Self {
        self.update(|violation| violation.remedy = remedy)
    }

    /// Sets the path that the server reports instead of the field's own.
    pub(crate) fn reported_as(self, path: impl Into<FieldPath>) -> Self {
        self.update(|violation| violation.reported_path = path.into())
    }

    /// Points at the field's key instead of its value.
    pub(crate) fn at_key(self, field: ShootField<'_>) -> Self {
        self.update(|violation| violation.span = field.cursor.at())
    }

    pub(crate) fn related(self, field: ShootField<'_>, label: &'static str) -> Self {
        self.update(|violation| {
            let cursor = field.cursor;
            let is_scalar = cursor.optional_string().is_some();
            violation.related = cursor.is_set().then(|| RelatedField {
                span: if is_scalar { cursor.span() } else { cursor.at() },
                in_old_shoot: field.is_old,
                label,
            });
        })
    }
}

impl From<ShootField<'_>> for FieldPath {
    fn from(field: ShootField<'_>) -> Self {
        field.path()
    }
}
