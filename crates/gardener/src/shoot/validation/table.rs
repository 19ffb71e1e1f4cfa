//! Checks that are rows of a table: field paths and the requirement that they must meet.

use std::cmp::Ordering;

use cpcap_base::finding::ErrorType;
use cpcap_base::model::duration::Duration;
use cpcap_base::model::quantity::Quantity;

use super::field::{SeenValues, ShootField, ViolationHandle, split_path};
use super::formats::StringFormat;
use super::violation::ViolationKind::{self, Disallowed, OutOfRange, Workerless};

/// One requirement for one or more fields.
#[derive(Clone, Copy)]
pub(super) struct CheckRow {
    /// Dotted paths. `[]` after a name selects every list item, and `*` every map entry.
    paths: &'static [&'static str],
    requirement: FieldRequirement,
    checks_unset: bool,
    error_type: Option<ErrorType>,
    reported_path: Option<&'static str>,
    kind: Option<ViolationKind>,
    help: Option<&'static str>,
}

#[derive(Clone, Copy)]
pub(super) enum FieldRequirement {
    NotEmpty,
    /// Empty is reported as missing, anything else must have the format.
    Filled(StringFormat),
    Format(StringFormat),
    EmptyOr(StringFormat),
    OneOf(&'static [&'static str]),
    EmptyOrOneOf(&'static [&'static str]),
    /// Forbidden values, and the reason.
    NoneOf(&'static [&'static str], &'static str),
    Unique,
    NeedsWorkers,
    Number(ValueBounds),
    Period(ValueBounds),
    Amount(ValueBounds),
    Custom(fn(ShootField<'_>)),
}

/// Bounds, written in the syntax of the field.
#[derive(Clone, Copy)]
pub(super) enum ValueBounds {
    AtLeast(&'static str),
    Above(&'static str),
    AtMost(&'static str),
    Between(&'static str, &'static str),
    ZeroOrBetween(&'static str, &'static str),
    HalfOpen(&'static str, &'static str),
}

pub(super) const fn row(paths: &'static [&'static str], requirement: FieldRequirement) -> CheckRow {
    CheckRow {
        paths,
        requirement,
        checks_unset: matches!(requirement, FieldRequirement::NotEmpty),
        error_type: None,
        reported_path: None,
        kind: None,
        help: None,
    }
}

impl CheckRow {
    /// Also checks an unset field whose parent exists, as Go does for non-pointer fields.
    pub(crate) const fn even_if_unset(mut self) -> Self {
        self.checks_unset = true;
        self
    }

    pub(crate) const fn error_type(mut self, error_type: ErrorType) -> Self {
        self.error_type = Some(error_type);
        self
    }

    /// Selects another rule than that of the requirement.
    pub(crate) const fn kind(mut self, kind: ViolationKind) -> Self {
        self.kind = Some(kind);
        self
    }

    pub(crate) const fn help(mut self, help: &'static str) -> Self {
        self.help = Some(help);
        self
    }

    /// Sets the path, relative to the table's section, that the server reports.
    pub(crate) const fn reported_as(mut self, path: &'static str) -> Self {
        self.reported_path = Some(path);
        self
    }

    fn visit<'a>(
        &self,
        parent: ShootField<'a>,
        path: &'static str,
        check: &mut dyn FnMut(ShootField<'a>),
    ) {
        let (name, rest) = split_path(path);
        let mut descend = |field: ShootField<'a>| {
            parent.collector.isolate(|| {
                if rest.is_empty() {
                    check(field);
                } else {
                    self.visit(field, rest, check);
                }
            });
        };
        if name == "*" {
            parent.entries().for_each(|(_, value)| descend(value));
        } else if let Some(list) = name.strip_suffix("[]") {
            parent.get(list).items().for_each(descend);
        } else if self.checks_unset && rest.is_empty() || parent.read().field(name).is_set() {
            descend(parent.get(name));
        }
    }
}

/// Runs a table on a section, unless the section is absent.
pub(super) fn check_section(section: ShootField<'_>, rows: &[CheckRow]) {
    if !section.is_unknown() && section.is_set() {
        check_rows(section, rows);
    }
}

/// Runs a table on a section that counts as empty when it is absent.
pub(super) fn check_rows(section: ShootField<'_>, rows: &[CheckRow]) {
    for row in rows {
        for path in row.paths {
            let mut seen = None;
            let mut check = |field| {
                let violation = row.requirement.check(field, &mut seen);
                violation.update(|violation| {
                    violation.error_type = row.error_type.or(violation.error_type);
                    violation.kind = row.kind.unwrap_or(violation.kind);
                    violation.help = row.help.map(str::to_owned).or(violation.help.take());
                });
                if let Some(path) = row.reported_path {
                    violation.reported_as(section.get(path));
                }
            };
            section.collector.isolate(|| row.visit(section, path, &mut check));
        }
    }
}

impl FieldRequirement {
    fn check<'a>(
        &self,
        field: ShootField<'a>,
        seen: &mut Option<SeenValues<'a>>,
    ) -> ViolationHandle<'a> {
        let value = field.read();
        match *self {
            Self::NotEmpty if !field.is_set() => field.required("is required"),
            Self::NotEmpty if field.is_empty() => field.required("must not be empty"),
            Self::Filled(format) => format.require(field),
            Self::Format(format) => format.check(field),
            Self::EmptyOr(format) if !field.is_empty() => format.check(field),
            Self::OneOf(values) => field.require_one_of(values),
            Self::EmptyOrOneOf(values) if !field.is_empty() => field.require_one_of(values),
            Self::NoneOf(values, reason) if values.contains(&field.text()) => {
                let value = if field.is_empty() {
                    "empty".to_owned()
                } else {
                    format!("`{}`", field.text())
                };
                field.forbidden(Disallowed, format!("must not be {value}: {reason}"))
            }
            Self::Unique => seen.get_or_insert_default().require_unique(field.text(), field),
            Self::NeedsWorkers => field
                .forbidden(Workerless, "must not be set on a workerless Shoot")
                .help("remove it, or add a worker pool"),
            Self::Number(bounds) => bounds.check(field, &|bound| {
                value.number().value?.partial_cmp(&bound.parse::<f64>().ok()?)
            }),
            Self::Period(bounds) => bounds.check(field, &|bound| {
                let bound = Duration::parse(bound).ok()?.nanoseconds();
                Some(value.duration().value?.nanoseconds().cmp(&bound))
            }),
            Self::Amount(bounds) => bounds.check(field, &|bound| {
                Some(value.quantity().value?.cmp(&Quantity::parse(bound).ok()?))
            }),
            Self::Custom(check) => {
                check(field);
                ViolationHandle::default()
            }
            Self::NotEmpty | Self::EmptyOr(_) | Self::EmptyOrOneOf(_) | Self::NoneOf(..) => {
                ViolationHandle::default()
            }
        }
    }
}

impl ValueBounds {
    /// `compare` orders the field's value relative to a bound.
    fn check<'a>(
        self,
        field: ShootField<'a>,
        compare: &dyn Fn(&str) -> Option<Ordering>,
    ) -> ViolationHandle<'a> {
        let is = |test: fn(Ordering) -> bool, bound: &str| compare(bound).is_some_and(test);
        let outside = |min, max| is(Ordering::is_lt, min) || is(Ordering::is_gt, max);
        let expected = match self {
            Self::AtLeast(min) if is(Ordering::is_lt, min) => format!("at least {min}"),
            Self::Above(min) if is(Ordering::is_le, min) => format!("greater than {min}"),
            Self::AtMost(max) if is(Ordering::is_gt, max) => format!("at most {max}"),
            Self::Between(min, max) if outside(min, max) => format!("between {min} and {max}"),
            Self::ZeroOrBetween(min, max) if is(Ordering::is_ne, "0") && outside(min, max) => {
                format!("zero or between {min} and {max}")
            }
            Self::HalfOpen(min, max) if is(Ordering::is_lt, min) || is(Ordering::is_ge, max) => {
                format!("at least {min} and less than {max}")
            }
            _ => return ViolationHandle::default(),
        };
        field.invalid(OutOfRange, format!("must be {expected}, but is {}", field.text()))
    }
}
