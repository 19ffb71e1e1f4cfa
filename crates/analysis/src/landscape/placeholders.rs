//! The placeholders in an object, and the values that no replacement can make valid.

use cpcap_base::model::cron::CronExpression;
use cpcap_base::model::name;
use cpcap_base::model::path::{FieldPath, Path};
use cpcap_base::source::{Place, Source, Span};
use cpcap_base::text::Substitution;
use cpcap_base::yaml::{NodeId, NodeValue, Tree, find_placeholders, replace_placeholders};

use crate::landscape::DecodedObject;

/// How to get the values behind placeholders checked.
pub const PLACEHOLDER_HELP: &str =
    "give each placeholder a value in the `variables` of a landscape in .cpcap.yaml";
/// Stands for a placeholder while the text around it is tested.
const HOLE: &str = "\0";
const CRON_FIELDS: usize = 5;

/// A value that has a placeholder.
#[derive(Clone, Debug)]
pub struct PlaceholderValue<'t> {
    pub path: FieldPath,
    pub text: &'t str,
    /// The whole value.
    pub place: Place,
    /// The first level of substitution that replaces all its placeholders.
    pub level: Substitution,
}

impl<'t> DecodedObject<'t> {
    /// The values with variables, template expressions or markers, whether or not anything replaces
    /// them.
    #[doc(hidden)]
    pub fn list_placeholder_syntax(&self) -> Vec<PlaceholderValue<'t>> {
        let mut values = Vec::new();
        self.collect_placeholders(self.object.node, &Path::ROOT, &mut values);
        values
    }

    /// The values that are unknown because of a variable, a template expression or a marker.
    #[doc(hidden)]
    pub fn list_placeholders(&self) -> Vec<PlaceholderValue<'t>> {
        if self.unread.is_empty() {
            return Vec::new();
        }
        let mut values = self.list_placeholder_syntax();
        values.retain(|value| {
            self.unread.covers(&value.path) && self.document.tree.is_unknown_text(value.text)
        });
        values
    }

    /// Whether some values are unknown, and all of them because of placeholders.
    #[doc(hidden)]
    pub fn lacks_only_placeholders(&self) -> bool {
        !self.unread.is_empty()
            && self.document.readable()
            && self.list_placeholders().len() == self.unread.values().count()
    }

    fn collect_placeholders(
        &self,
        id: NodeId,
        path: &Path<'_>,
        values: &mut Vec<PlaceholderValue<'t>>,
    ) {
        let tree: &'t Tree<'t> = &self.document.tree;
        if let NodeValue::String(text) = tree.value(id) {
            let found = find_placeholders(text, Substitution::AmbiguousMarkers);
            let level = found.iter().map(|placeholder| placeholder.level).max();
            let level = level.filter(|level| is_replaceable(*level, self.source));
            values.extend(level.map(|level| PlaceholderValue {
                path: path.into(),
                text,
                place: self.locate(tree.span(id)),
                level,
            }));
        }
        let id = tree.target(id);
        for (index, item) in tree.items(id).iter().enumerate() {
            self.collect_placeholders(*item, &path.index(index), values);
        }
        for entry in tree.entries(id) {
            self.collect_placeholders(entry.value, &path.field(tree.key(entry.key)), values);
        }
    }

    fn locate(&self, span: Span) -> Place {
        let file = self.file;
        Place { file, span }
    }
}

/// Whether a part of a source has a placeholder for which `variables` can supply a value.
pub fn has_placeholder(source: &Source, span: Span) -> bool {
    find_placeholders(source.slice(span), source.substitution)
        .into_iter()
        .any(|placeholder| is_replaceable(placeholder.level, source))
}

/// Whether `variables` can supply a value. It cannot for what is encrypted, or for the expressions
/// that stand for the unknown parts of an embedded manifest.
fn is_replaceable(level: Substitution, source: &Source) -> bool {
    let is_embedded = source.embedding.is_some();
    level != Substitution::Decryption && !(is_embedded && level == Substitution::Expressions)
}

/// Whether the text around the placeholders in a field of a Shoot is invalid, whatever replaces them.
pub(super) fn is_always_invalid(path: &FieldPath, value: &str) -> bool {
    let placeholders = find_placeholders(value, Substitution::AmbiguousMarkers);
    let pattern = replace_placeholders(value, &placeholders, HOLE);
    // The rest may be part of a placeholder that was not recognized as a whole.
    if pattern.contains(['{', '}', '<', '>', '$', '(', ')', '%', '@']) {
        return false;
    }
    let is_never = |problems: fn(&str) -> Vec<name::NameFault>| {
        ["a", ""].into_iter().all(|text| !problems(&pattern.replace(HOLE, text)).is_empty())
    };
    match path.pattern().to_string().as_str() {
        "metadata.name" | "metadata.namespace" | "spec.provider.workers[].name" => {
            is_never(name::label_faults)
        }
        "spec.dns.domain" => is_never(name::subdomain_faults),
        "spec.hibernation.schedules[].start" | "spec.hibernation.schedules[].end" => {
            !may_be_cron_expression(&pattern)
        }
        "spec.networking.nodes" | "spec.networking.pods" | "spec.networking.services" => {
            !may_be_cidr(&pattern)
        }
        _ => {
            matches!(path.after(["metadata", "labels"]), Some([_]))
                && is_never(name::label_value_faults)
        }
    }
}

/// A placeholder stands for one or more fields, or for a part of one.
fn may_be_cron_expression(pattern: &str) -> bool {
    let fields: Vec<&str> = pattern.split_whitespace().collect();
    let Some(missing) = CRON_FIELDS.checked_sub(fields.len()) else {
        return false;
    };
    let is_open = |field: &str| field.contains(HOLE);
    let is_valid = |expanded: usize| {
        let mut text = String::new();
        for (index, field) in fields.iter().enumerate() {
            let count = if index == expanded { 1 + missing } else { 1 };
            text += &format!("{} ", if is_open(field) { "*" } else { field }).repeat(count);
        }
        CronExpression::parse(&text).is_some()
    };
    let mut open = (0..fields.len()).filter(|index| is_open(fields[*index]));
    open.any(is_valid)
}

fn may_be_cidr(pattern: &str) -> bool {
    let Some((address, length)) = pattern.rsplit_once('/') else {
        return true;
    };
    let is_ipv4 = address.contains('.') && !address.contains(':');
    let exceeds = |text: &str, limit: u32| text.parse().is_ok_and(|number: u32| number > limit);
    if is_ipv4 {
        !exceeds(length, 32) && address.split('.').all(|octet| !exceeds(octet, 255))
    } else {
        !exceeds(length, 128)
    }
}
