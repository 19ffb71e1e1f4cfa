//! Validates the audit policies and authentication configurations that Shoots refer to.

mod audit;
mod authentication;
mod field;

use cpcap_analysis::messages::{quoted, quoted_list};
use cpcap_analysis::neighbors::object::{CONFIG_MAP, InputObject, has_placeholder};
use cpcap_analysis::neighbors::references::ShootReference;
use cpcap_base::finding::{Finding, Origin, Severity};
use cpcap_base::grouping::group_by_key;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::path::FieldPath;
use cpcap_base::source::Span;
use cpcap_base::yaml::{self, NodeValue, ProblemKind};

use super::{NeighborCheck, report_in};
use crate::rules::FindingBuilder;
use crate::rules::shoot::invalid_config_map::RULE;

use authentication::ShootSettings;
use field::{ConfigField, ConfigProblem};

/// The number of problems that are reported for one ConfigMap.
const MAX_PROBLEMS: usize = 20;
/// Makes an unknown field in an audit policy an error.
const STRICT_AUDIT_GATE: &str = "StrictAuditPolicyValidation";
const KUBERNETES_VERSION: &str = "spec.kubernetes.version";

/// A ConfigMap in one role, and the Shoots that use it.
struct UsedConfigMap<'a> {
    object: InputObject<'a>,
    reference: ShootReference,
    users: Vec<InputObject<'a>>,
}

pub(super) fn check_config_maps(check: NeighborCheck<'_, '_>, out: &mut Vec<Finding>) {
    let neighbors = check.neighbors;
    let indexes = [&neighbors.manifests, &neighbors.stored];
    if indexes.iter().all(|index| index.of_kind(CONFIG_MAP).is_empty()) {
        return;
    }
    for reference in [ShootReference::AUDIT_POLICY, ShootReference::AUTHENTICATION] {
        let uses = neighbors.shoots().filter_map(|shoot| {
            let object = neighbors.resolve(shoot, reference)?;
            check.is_editable(object).then_some((object.id(), (object, shoot)))
        });
        for (_, uses) in group_by_key(uses) {
            let used = UsedConfigMap {
                object: uses[0].0,
                reference,
                users: uses.iter().map(|(_, shoot)| *shoot).collect(),
            };
            let label = format!("used by Shoot {}", used.users[0].qualified());
            let user = used.users[0].place(used.users[0].get(reference.path).span());
            for problem in used.find_problems(check) {
                let path = FieldPath::from("data").field(used.key());
                let report = FindingBuilder::new(problem.span, path, problem.message.clone());
                let report = problem.complete(report).also_in(user, &label);
                report_in(used.object, &RULE, report, out);
            }
        }
        report_in_shoots(check, reference, out);
    }
}

/// Reports the first error of a ConfigMap that is stored, or only context, where a Shoot names it.
fn report_in_shoots(
    check: NeighborCheck<'_, '_>,
    reference: ShootReference,
    out: &mut Vec<Finding>,
) {
    for item in check.shoots {
        let shoot = InputObject::from(*item);
        let object = check.neighbors.resolve(shoot, reference);
        let Some(object) = object.filter(|object| !check.is_editable(*object)) else {
            continue;
        };
        let used = UsedConfigMap { object, reference, users: vec![shoot] };
        if let Some(problem) =
            used.find_problems(check).into_iter().find(|problem| problem.is_rejected)
        {
            let message = format!("in ConfigMap {}, {}", quoted(object.name), problem.message);
            let path = reference.path;
            let report = FindingBuilder::new(shoot.get(path).span(), path, message)
                .also_in(object.place(problem.span), "in the ConfigMap");
            RULE.object_reporter(item, out).report(problem.complete(report));
        }
    }
}

impl ConfigProblem {
    fn complete(self, mut report: FindingBuilder) -> FindingBuilder {
        if let Some(help) = self.help {
            report = report.help(help);
        }
        if self.is_rejected {
            report
        } else {
            report.severity(Severity::Warning).origin(Origin::Documented)
        }
    }
}

impl<'a> UsedConfigMap<'a> {
    fn key(&self) -> &'static str {
        self.reference.parsed_key.unwrap_or_default()
    }

    fn data_in<'o>(&self, object: InputObject<'o>) -> Cursor<'o> {
        object.get("data").field(self.key())
    }

    /// Whether applying the change makes the admission controller read the ConfigMap.
    fn is_validated_again(&self, check: NeighborCheck<'_, 'a>) -> bool {
        let neighbors = check.neighbors;
        let old = neighbors.in_base(self.object);
        let is_edited = old.is_none_or(|old| !self.data_in(old).same_as(self.data_in(self.object)));
        let settings: &[&str] = match self.reference {
            ShootReference::AUDIT_POLICY => &[],
            _ => &authentication::SHOOT_FIELDS,
        };
        let paths = [&[self.reference.path, KUBERNETES_VERSION][..], settings].concat();
        let is_updated =
            |shoot: &InputObject<'a>| !paths.iter().all(|path| neighbors.keeps(*shoot, path));
        is_edited && !check.is_stored(self.object) || self.users.iter().any(is_updated)
    }

    /// The spans of the problems are in the file of the ConfigMap.
    fn find_problems(&self, check: NeighborCheck<'_, 'a>) -> Vec<ConfigProblem> {
        if !check.covers(self.is_validated_again(check)) {
            return Vec::new();
        }
        let data = self.data_in(self.object);
        let text = *data.string();
        if text.trim().is_empty() {
            let written = self.object.source.slice(self.object.get("data").span());
            let is_known = !has_placeholder(data, written) || !self.list_keys().is_empty();
            return Vec::from_iter(is_known.then(|| self.describe_missing_key()));
        }
        let mut problems = self.validate(check, data);
        problems.truncate(MAX_PROBLEMS);
        let written = self.object.source.slice(data.span());
        for problem in &mut problems {
            let span = locate_in_block(text, problem.span, written, data.span());
            problem.span = span.unwrap_or(data.at());
        }
        problems
    }

    fn list_keys(&self) -> Vec<&'a str> {
        let mut keys = self.object.get("data").map(|key, _| key.value).value;
        keys.retain(|key| !key.is_empty() && !key.starts_with('{'));
        keys
    }

    fn describe_missing_key(&self) -> ConfigProblem {
        let key = self.key();
        let role = self.reference.role;
        let keys = self.list_keys();
        let data = self.object.get("data");
        let first = keys.first();
        let (span, found) = match first {
            Some(_) if keys.contains(&key) => {
                (data.field(key).span(), "which is empty or not a string".to_owned())
            }
            Some(first) => (
                data.field(first).at(),
                format!("but the ConfigMap has only {}", quoted_list(keys.clone())),
            ),
            None => (data.span(), "but the ConfigMap has no data".to_owned()),
        };
        let message = format!("Gardener reads the {role} from the key `{key}`, {found}");
        ConfigProblem::error(span, message)
    }

    /// The spans of the problems are in the text of `data`.
    fn validate(&self, check: NeighborCheck<'_, 'a>, data: Cursor<'_>) -> Vec<ConfigProblem> {
        let text = data.string().value;
        let role = self.reference.role;
        let documents = yaml::read(text);
        let document = documents.first();
        let mut syntax = document.iter().flat_map(|document| &document.problems);
        let syntax = syntax.find(|problem| problem.kind.rejects());
        let root = document.and_then(|document| {
            let root = Cursor::new(&document.tree, text, document.tree.root()?);
            root.object(|root| root)
        });
        let mut problems = Vec::new();
        let is_empty = document
            .and_then(|document| Some((&document.tree, document.tree.root()?)))
            .is_none_or(|(tree, root)| match tree.value(root) {
                NodeValue::Mapping => tree.entries(root).next().is_none(),
                value => value == NodeValue::Null,
            });
        match (syntax, root) {
            // A placeholder may stand for any text.
            (Some(_), _) | (_, None) if has_placeholder(data, text) => {}
            (Some(problem), _) => {
                let reason = match &problem.kind {
                    ProblemKind::Syntax(reason) => format!(": {reason}"),
                    _ => String::new(),
                };
                let message = format!("the {role} is not valid YAML{reason}");
                problems.push(ConfigProblem::error(problem.span, message));
            }
            (None, _) if is_empty => {
                let span = Span::new(text.len() - text.trim_start().len(), text.trim_end().len());
                problems.push(ConfigProblem::error(span, format!("the {role} is empty")));
            }
            (None, None) => {
                let message = format!("the {role} must be a YAML mapping");
                problems.push(ConfigProblem::error(Span::at(0), message));
            }
            (None, Some(root)) if self.reference == ShootReference::AUDIT_POLICY => {
                audit::validate_policy(&ConfigField::root(root, data), &mut problems);
                let gates = &check.neighbors.sources.deployment().other_gates;
                if gates.contains(STRICT_AUDIT_GATE) {
                    for problem in &mut problems {
                        problem.is_rejected = true;
                    }
                }
            }
            (None, Some(root)) => {
                let root = ConfigField::root(root, data);
                let shoots = self.read_settings(check);
                authentication::validate_configuration(&root, &shoots, &mut problems);
            }
        }
        problems
    }

    fn read_settings(&self, check: NeighborCheck<'_, 'a>) -> ShootSettings<'a> {
        let neighbors = check.neighbors;
        // A version that running Shoots already use is one that the garden accepts.
        let is_in_use = |shoot: &InputObject<'a>| neighbors.keeps(*shoot, self.reference.path);
        let deployed_text = match neighbors.previous(self.object) {
            Some(previous) if self.users.iter().any(is_in_use) => {
                self.data_in(previous).string().value
            }
            _ => "",
        };
        ShootSettings {
            deployed_text,
            release: neighbors.sources.deployment().release,
            ..ShootSettings::read(&self.users)
        }
    }
}

/// Finds a span of `text` in the block scalar `written`, which is at `block`.
fn locate_in_block(text: &str, span: Span, written: &str, block: Span) -> Option<Span> {
    let offset = span.range().start.min(text.trim_end().len());
    let start = text.get(..offset)?.rfind('\n').map_or(0, |end| end + 1);
    let whole_line = text[start..].lines().next()?;
    let line = whole_line.trim();
    let column = (offset - start).saturating_sub(whole_line.len() - whole_line.trim_start().len());
    let earlier = text[..start].lines().filter(|other| other.trim() == line);
    let mut position = block.range().start;
    let mut copies = written.split_inclusive('\n').filter_map(|other| {
        position += other.len();
        (other.trim() == line).then(|| position - other.trim_start().len())
    });
    let found = copies.nth(earlier.count())?;
    let end = (column + span.len()).min(line.len());
    Some(Span::new(found + column.min(end), found + end))
}
