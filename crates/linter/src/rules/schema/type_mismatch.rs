//! Messages and fixes for type mismatches, by actual and expected type.

use cpcap_base::model::path::{FieldPath, PathStep};
use cpcap_base::model::schema::Shape;
use cpcap_base::model::shape::{ActualValue, ExpectedType, ShapeProblem};
use cpcap_base::model::version::is_kubernetes_version;
use cpcap_base::yaml::{NodeValue, Tree};
use cpcap_edit::{map_to_definitions, names_to_objects};

use crate::rules::schema::location::{
    enclosing_objects, find_flavor, find_object_type, flavor_step, is_plain, unquoted_span,
};
use crate::rules::{FindingBuilder, ObjectView, edit};

/// A value of the wrong type.
pub(crate) struct TypeMismatch<'a> {
    pub view: &'a ObjectView<'a>,
    pub problem: &'a ShapeProblem,
    /// The field's description in messages.
    pub description: String,
}

impl TypeMismatch<'_> {
    /// Reports the mismatch. `expectation` follows "must be".
    fn report_expected(&self, expectation: &str) -> FindingBuilder {
        self.report(format!("{} must be {expectation}", self.description))
    }

    fn report(&self, message: String) -> FindingBuilder {
        FindingBuilder::new(self.problem.span, &self.problem.field, message).value(self.raw())
    }

    /// The value as written, limited to its first line.
    fn raw(&self) -> &str {
        let tree = self.tree();
        tree.raw(tree.target(self.problem.node), self.view.item.text)
            .lines()
            .next()
            .unwrap_or_default()
    }

    fn shape(&self) -> Option<&'static Shape> {
        enclosing_objects(self.view, &self.problem.field).1
    }

    fn tree(&self) -> &Tree<'_> {
        &self.view.item.document.tree
    }

    /// Whether the value is a plain scalar, and neither an alias nor tagged.
    fn is_plain(&self) -> bool {
        is_plain(self.tree(), self.problem.node)
    }
}

/// Reports a number or boolean in a string field.
pub(crate) fn report_unquoted(mismatch: &TypeMismatch<'_>) -> FindingBuilder {
    let raw = mismatch.raw();
    let sent = mismatch.tree().to_json(mismatch.problem.node).to_string();
    let boolean = matches!(sent.as_str(), "true" | "false");
    let kind = if boolean { "boolean" } else { "number" };
    let report = mismatch.report_expected(&if raw == sent {
        format!("a string, but unquoted `{raw}` is a {kind}")
    } else {
        format!("a string, but unquoted `{raw}` is the {kind} {sent}")
    });
    if !mismatch.is_plain() {
        return report.help("quote the value where it is defined");
    }
    // Quotes alone would only lead to the next error.
    let full = format!("{raw}.1");
    if is_listed_version(&mismatch.problem.field)
        && !is_kubernetes_version(raw)
        && is_kubernetes_version(&full)
    {
        return report.help(format!(
            "add the patch version, as in `{full}`: each patch version needs its own entry"
        ));
    }
    if is_volume_size(&mismatch.problem.field) && raw.bytes().all(|byte| byte.is_ascii_digit()) {
        return report.help(format!("add the unit, as in `{raw}Gi`"));
    }
    let quoted = format!("\"{raw}\"");
    report
        .help(format!("write `{quoted}`"))
        .safe_fix("put it in quotes", edit::replace_span(mismatch.problem.span, quoted))
}

/// Whether a path is that of the size of a pool's root volume or data volume.
fn is_volume_size(path: &FieldPath) -> bool {
    path.after(["spec", "provider", "workers"]).is_some() && path.last_name() == "size"
}

/// Whether a path is that of a Kubernetes version in a profile; in a Shoot the patch version may be
/// left out.
fn is_listed_version(path: &FieldPath) -> bool {
    let below = path.after(["spec", "kubernetes", "versions"]);
    below.is_some_and(|below| below.len() == 2) && path.last_name() == "version"
}

/// Reports a string in a boolean or numeric field.
pub(crate) fn report_quoted(mismatch: &TypeMismatch<'_>, expected: ExpectedType) -> FindingBuilder {
    let tree = mismatch.tree();
    let text =
        if let NodeValue::String(text) = tree.value(mismatch.problem.node) { text } else { "" };
    let (kind, intended) = match expected {
        ExpectedType::Bool => ("a boolean", parse_boolean(text).map(str::to_owned)),
        ExpectedType::Integer => {
            ("an integer", text.parse::<i64>().ok().map(|number| number.to_string()))
        }
        _ => (
            "a number",
            text.parse::<f64>().ok().filter(|number| number.is_finite()).map(|_| text.to_owned()),
        ),
    };
    let report = mismatch.report_expected(&format!("{kind}, but {} is a string", mismatch.raw()));
    match intended {
        Some(intended) => {
            let report = report.help(format!("write `{intended}` without quotes"));
            // Fix only directly quoted values, not aliases or tagged ones.
            let is_direct = unquoted_span(tree, mismatch.view.item.text, mismatch.problem.node)
                .is_some()
                && tree.tag(mismatch.problem.node).is_none();
            if is_direct && !mismatch.is_plain() {
                report.safe_fix(
                    format!("write `{intended}`"),
                    edit::replace_span(mismatch.problem.span, intended),
                )
            } else {
                report
            }
        }
        None if expected == ExpectedType::Bool => report.help("write `true` or `false`"),
        None => report.help(format!("write {kind}, without quotes and unit")),
    }
}

fn parse_boolean(text: &str) -> Option<&'static str> {
    match text.to_ascii_lowercase().as_str() {
        "true" | "yes" | "on" => Some("true"),
        "false" | "no" | "off" => Some("false"),
        _ => None,
    }
}

/// A map where a list belongs.
pub(crate) fn report_map_for_list(mismatch: &TypeMismatch<'_>) -> FindingBuilder {
    let tree = mismatch.tree();
    let text = mismatch.view.item.text;
    let report = mismatch.report_expected("a list, not a map");
    if mismatch.problem.field == "spec.machineCapabilities" {
        let report = report.help(
            "capability definitions are an ordered list: `- {name: architecture, values: [amd64, \
             arm64]}`",
        );
        return match map_to_definitions(tree, text, mismatch.problem.node) {
            Some(edits) => report.safe_fix("write it as a list", edits),
            None => report,
        };
    }
    report.help(
        match mismatch
            .shape()
            .and_then(find_object_type)
            .and_then(|object_type| Some((object_type.field("name"), object_type.fields.first()?)))
        {
            Some((Some(_), _)) => {
                "start each entry with `- `, and put its name in a `name` field".to_owned()
            }
            Some((None, first)) => {
                format!("begin each entry with `- `, such as `- {}: …`", first.name)
            }
            None => "begin each entry with `- `".to_owned(),
        },
    )
}

/// A single value where a list belongs.
pub(crate) fn report_scalar_for_list(mismatch: &TypeMismatch<'_>) -> FindingBuilder {
    let raw = mismatch.raw();
    if let Some(report) = report_provider_field(mismatch) {
        return report;
    }
    let report = mismatch.report_expected("a list, not a single value");
    let text =
        matches!(mismatch.shape(), Some(Shape::List(inner)) if matches!(inner, Shape::String));
    let source = mismatch.view.item.text.get(mismatch.problem.span.range());
    let one_line = !source.unwrap_or_default().contains('\n');
    let tree = mismatch.tree();
    let is_direct = tree.target(mismatch.problem.node) == mismatch.problem.node
        && tree.tag(mismatch.problem.node).is_none();
    if !(text && one_line && is_direct) || raw.is_empty() {
        return report.help("write a list, such as `[a, b]`, or lines that begin with `- `");
    }
    let special = ['[', ']', '{', '}', '#', ':', '"', '\''];
    let text = matches!(tree.value(mismatch.problem.node), NodeValue::String(_));
    let list = if !mismatch.is_plain() || (text && !raw.contains(',') && !raw.contains(special)) {
        format!("[{raw}]")
    } else if raw.contains(',') && !raw.contains(special) {
        // The commas may or may not separate values, so the fix is unsafe.
        return report.help(format!("write `[{raw}]`")).unsafe_fix(
            "put brackets around it",
            edit::replace_span(mismatch.problem.span, format!("[{raw}]")),
        );
    } else if raw.contains(['"', '\\']) {
        return report.help("put brackets around it");
    } else {
        format!("[\"{raw}\"]")
    };
    let report = report.help(format!("write `{list}`"));
    let edits = edit::replace_span(mismatch.problem.span, list);
    if is_single_item(raw.trim_matches(['"', '\''])) {
        report.safe_fix("put brackets around it", edits)
    } else {
        report.unsafe_fix("put brackets around it", edits)
    }
}

/// Whether a scalar cannot be an attempt at a list, as `a b`, `"[a]"`, `-a` and `""` can.
fn is_single_item(value: &str) -> bool {
    !value.is_empty() && !value.starts_with('-') && !value.contains([',', ';', ' ', '[', ']'])
}

/// Reports a `providerConfig` field in a `spec.machineImages` flavor.
fn report_provider_field(mismatch: &TypeMismatch<'_>) -> Option<FindingBuilder> {
    let tree = mismatch.tree();
    let flavor = find_flavor(mismatch.view, &mismatch.problem.field)?;
    tree.get(flavor, "capabilities")
        .filter(|entry| tree.value(entry.value) == NodeValue::Mapping)?;
    let message = format!(
        "{} is not a capability: flavors in `spec.machineImages` list only capabilities",
        mismatch.description
    );
    Some(
        mismatch
            .report(message)
            .help("put image ids and regions into `spec.providerConfig.machineImages`"),
    )
}

/// A single value where an object belongs: usually the name of one.
pub(crate) fn report_scalar_for_object(mismatch: &TypeMismatch<'_>) -> FindingBuilder {
    let tree = mismatch.tree();
    let text = mismatch.view.item.text;
    let report = mismatch.report_expected("an object, not a single value");
    if matches!(mismatch.raw(), "..." | "…") {
        return report.help("if it marks omitted text, write a comment (`# …`) instead");
    }
    let Some(object_type) = mismatch.shape().and_then(find_object_type) else {
        return report;
    };
    let mut fields =
        ["name", "version", "type"].into_iter().filter(|field| object_type.field(field).is_some());
    let Some(field) = fields.next() else {
        return report.help("write its fields, one on each line");
    };
    // `name:x` without a space is one word.
    if let Some((key, value)) =
        mismatch.raw().split_once(':').filter(|(key, _)| object_type.field(key).is_some())
    {
        return report.help(format!("write a space after the colon: `{key}: {value}`"));
    }
    let report = report.help(format!("write `{field}: {}`", mismatch.raw()));
    // Attach the fix to the first entry only, since it converts the whole list.
    let path = &mismatch.problem.field;
    let Some((PathStep::Index(0), list)) = path.steps().split_last() else {
        return report;
    };
    let node = enclosing_objects(mismatch.view, &FieldPath::of(list))
        .0
        .last()
        .and_then(|step| tree.get(step.node, mismatch.problem.field.last_name()));
    let title = format!("write each as an object with a `{field}`");
    let is_ambiguous = fields.next().is_some();
    match node.and_then(|entry| names_to_objects(tree, text, entry.value, field)) {
        Some(edits) if is_ambiguous => report.unsafe_fix(title, edits),
        Some(edits) => report.safe_fix(title, edits),
        None => report,
    }
}

/// A list where a map or an object belongs.
pub(crate) fn report_list_for_map(mismatch: &TypeMismatch<'_>) -> FindingBuilder {
    let report = mismatch.report_expected("a map, not a list");
    let path = &mismatch.problem.field;
    if path.last_name() == "capabilities" && !path.is_element() || flavor_step(path).is_some() {
        return report.help(
            "map each capability name to its values, as in `architecture: [amd64]`. Only \
             `spec.machineCapabilities` is a list",
        );
    }
    report.help("write `key: value` lines without `- `")
}

pub(crate) fn report_generic(
    mismatch: &TypeMismatch<'_>,
    expected: ExpectedType,
    actual_value: ActualValue,
) -> FindingBuilder {
    if let Some(report) = report_provider_field(mismatch) {
        return report;
    }
    let (expected_type, help) = match expected {
        ExpectedType::String => ("a string", "write a single value"),
        ExpectedType::Bool => ("a boolean", "write `true` or `false`"),
        ExpectedType::Integer => ("an integer", "write a number without a fraction"),
        ExpectedType::Number => ("a number", "write a number"),
        ExpectedType::Quantity => {
            ("a quantity", "write a number with an optional unit, such as `2` or `8Gi`")
        }
        ExpectedType::Time => ("a time", "write an RFC 3339 time such as `2027-01-31T23:59:59Z`"),
        ExpectedType::Duration => {
            ("a duration", "write text with a unit, such as `30s` or `1h30m`")
        }
        ExpectedType::IntOrString => {
            ("an integer or a string", "write a single value, such as `1` or `10%`")
        }
        ExpectedType::List => ("a list", "write a list"),
        ExpectedType::Map | ExpectedType::Object => ("a map", "write `key: value` lines"),
    };
    let actual = match actual_value {
        ActualValue::Bool(value) => format!("this is the boolean {value}"),
        ActualValue::Number if expected == ExpectedType::Integer => {
            format!("{} has a fraction", mismatch.raw())
        }
        ActualValue::Number => format!("{} is a number", mismatch.raw()),
        ActualValue::String => format!("{} is a string", mismatch.raw()),
        ActualValue::List => "this is a list".to_owned(),
        ActualValue::Map => "this is a map".to_owned(),
    };
    mismatch.report_expected(&format!("{expected_type}, but {actual}")).help(help)
}
