//! Azure resource IDs: `/subscriptions/UUID/resourceGroups/GROUP/providers/NAMESPACE/TYPE/NAME`.

use super::{GROUP_NAME, RESOURCE_NAME};
use crate::provider::openstack::is_uuid;
use crate::shoot::validation::field::ShootField;
use crate::shoot::validation::violation::ViolationKind::Malformed;

pub(super) struct ResourceId<'a> {
    field: ShootField<'a>,
    segments: Vec<&'a str>,
}

impl<'a> ResourceId<'a> {
    /// Reports an ID that certainly cannot be parsed. Unusual shapes are accepted.
    pub(crate) fn parse(field: ShootField<'a>) -> Option<Self> {
        let segments = field.text().split('/').filter(|segment| !segment.is_empty());
        let id = Self { field, segments: segments.collect() };
        let scope = id.value_at(0, "subscriptions").or(id.value_at(0, "providers"));
        if field.text().starts_with('/') && scope.is_some() {
            return Some(id);
        }
        field.invalid(Malformed, "must be an Azure resource ID, starting with `/subscriptions/`");
        None
    }

    /// The segment after the one at `index`, if that is `key`.
    fn value_at(&self, index: usize, key: &str) -> Option<&'a str> {
        let value = *self.segments.get(index + 1)?;
        self.segments[index].eq_ignore_ascii_case(key).then_some(value)
    }

    /// Whether the ID names a resource of this type, and not one nested in another.
    pub(crate) fn has_type(&self, expected: &str) -> bool {
        let provider = (0..self.segments.len())
            .step_by(2)
            .rfind(|index| self.value_at(*index, "providers").is_some());
        provider.is_some_and(|index| match self.segments[index + 2..] {
            [resource_type] | [resource_type, _] => resource_type.eq_ignore_ascii_case(expected),
            _ => false,
        })
    }

    pub(crate) fn validate_subscription(&self) {
        if self.value_at(0, "subscriptions").is_some_and(|id| !is_uuid(id)) {
            self.field.invalid(Malformed, "must have a UUID as its subscription");
        }
    }

    pub(crate) fn validate_group(&self) {
        if self.value_at(2, "resourceGroups").is_some_and(|group| !GROUP_NAME.accepts(group)) {
            let predicate = format!("must have a resource group of {}", GROUP_NAME.0);
            self.field
                .invalid(Malformed, predicate)
                .reported_as(self.field.get("resourceGroupName"));
        }
    }

    pub(crate) fn validate_name(&self) {
        if self.segments.last().is_some_and(|name| !RESOURCE_NAME.accepts(name)) {
            let predicate = format!("must end in a name of {}", RESOURCE_NAME.0);
            self.field.invalid(Malformed, predicate);
        }
    }
}
