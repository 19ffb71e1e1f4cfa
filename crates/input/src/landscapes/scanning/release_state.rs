//! Asks Helm whether the Gardener objects of a release depend on something that only the cluster knows.
//!
//! Many charts use `lookup` only for a Secret, or in a branch that is not taken. So the templates with
//! Gardener objects are rendered once more, with an expression that fails in its place.

use std::collections::HashSet;

use cpcap_base::model::object::GROUP;
use cpcap_base::source::{HelmFeature, HelmFeatureUse};

use crate::landscapes::rendering::archives::{ARCHIVE_EXTENSION, ChartFile};
use crate::landscapes::rendering::object_templates::{
    blank_other_templates, list_object_templates, name_isolated_template, name_template,
};
use crate::landscapes::rendering::queries::RenderQueries;
use crate::landscapes::rendering::render::RenderJob;
use crate::repository::{FileTree, is_within};

struct StateExpression {
    name: &'static str,
    /// The text that identifies it.
    token: &'static str,
    /// Fails only if it is evaluated.
    trap: &'static str,
}

const EXPRESSIONS: [StateExpression; 4] = [
    StateExpression { name: "lookup", token: "lookup", trap: "fail" },
    StateExpression { name: ".Release.IsInstall", token: ".IsInstall", trap: ".IsInstall.x" },
    StateExpression { name: ".Release.IsUpgrade", token: ".IsUpgrade", trap: ".IsUpgrade.x" },
    StateExpression { name: ".Release.Revision", token: ".Revision", trap: ".Revision.x" },
];

impl StateExpression {
    /// Returns the offsets of the token after the first action in `text`.
    fn find_all(&self, text: &str) -> Vec<usize> {
        let first_action = text.find("{{").unwrap_or(text.len());
        let is_token = |start: &usize| {
            let before = &text[..*start];
            let after = &text[start + self.token.len()..];
            if self.token.starts_with('.') {
                !after.starts_with(char::is_alphanumeric)
            } else {
                before.ends_with(|last: char| last.is_whitespace() || "({|=".contains(last))
                    && after.starts_with(char::is_whitespace)
            }
        };
        let starts = text.match_indices(self.token).map(|(start, _)| start);
        starts.filter(|start| *start > first_action).filter(is_token).collect()
    }

    fn set_traps(&self, text: &str) -> String {
        let mut trapped = String::new();
        let mut end = 0;
        for start in self.find_all(text) {
            trapped.extend([&text[end..start], self.trap]);
            end = start + self.token.len();
        }
        trapped + &text[end..]
    }
}

/// Returns an expression in a template with Gardener objects, which may keep them from being rendered.
pub(crate) fn find_written_expression(files: &[ChartFile]) -> Option<&'static str> {
    let templates = files.iter().filter(|file| file.text.contains(GROUP));
    let is_written = |expression: &&StateExpression| {
        templates.clone().any(|file| !expression.find_all(&file.text).is_empty())
    };
    EXPRESSIONS.iter().find(is_written).map(|expression| expression.name)
}

/// An expression that Helm evaluates for a release.
pub(crate) struct ReleaseState {
    pub found: HelmFeatureUse,
    /// The file names of the only templates that it can affect. `None` if it can affect any.
    templates: Option<HashSet<String>>,
}

impl ReleaseState {
    /// Whether it can affect a rendered object.
    pub(crate) fn reaches(&self, object: &str) -> bool {
        let limits = self.templates.as_ref().zip(name_template(object));
        limits.is_none_or(|(templates, name)| templates.contains(name))
    }
}

/// `files` are those of the job's chart, and `output` is what the job renders.
pub(crate) fn find_release_state(
    job: &RenderJob,
    files: &[ChartFile],
    output: &str,
    tree: &FileTree,
    renderer: RenderQueries<'_>,
) -> Vec<ReleaseState> {
    let values = job.list_values(tree);
    let texts = files.iter().map(|file| &file.text).chain(&values);
    let is_written = |expression: &&StateExpression| {
        texts.clone().any(|text| !expression.find_all(text).is_empty())
    };
    let states = EXPRESSIONS.iter().filter(is_written).filter_map(|expression| {
        let mut probe = job.with_chart_files(tree, files);
        // A post-renderer drops the comments that name each object's template.
        let unprocessed = (!job.post_renderers.is_empty()).then(|| renderer.run(&mut probe, tree));
        let output = unprocessed.as_ref().map_or(Ok(output), |answer| answer.as_deref());
        let templates = output.ok().and_then(|output| {
            let templates = list_object_templates(output)?;
            if is_included(job.with_chart_files(tree, files), expression, tree, renderer) {
                return None;
            }
            blank_other_templates(&probe.target, &mut probe.generated, &templates, output);
            list_affected_templates(&probe, expression, &templates)
        });
        let location = job.inputs.iter().find_map(|input| {
            if let Some(directory) = input.destination.strip_suffix(ARCHIVE_EXTENSION) {
                let mut members =
                    probe.generated.iter().filter(|(path, _)| is_within(path, directory));
                let is_used = members.any(|(_, text)| !expression.find_all(text).is_empty());
                return is_used.then(|| (input.path.clone(), 1));
            }
            let text = probe.generated.get(&input.destination)?;
            let start = *expression.find_all(text).first()?;
            Some((input.path.clone(), text[..start].matches('\n').count() + 1))
        });
        let mut has_trap = false;
        for text in probe.generated.values_mut() {
            has_trap |= !expression.find_all(text).is_empty();
            *text = expression.set_traps(text);
        }
        let (file, line) = location.unwrap_or_else(|| (job.entry_file.clone(), 1));
        let feature = HelmFeature::ReleaseState(expression.name);
        let is_unrelated = |destination: &String| {
            let text = probe.generated.get(destination)?;
            let name = name_isolated_template(&job.target, destination, text)?;
            Some(!templates.as_ref()?.contains(name))
        };
        let unrelated =
            job.inputs.iter().filter(|input| is_unrelated(&input.destination) == Some(true));
        let unrelated_templates = unrelated.map(|input| input.path.clone()).collect();
        let found =
            HelmFeatureUse { feature, file, line, kept_fields: Vec::new(), unrelated_templates };
        let is_evaluated = has_trap && renderer.run(&mut probe, tree).is_err();
        is_evaluated.then_some(ReleaseState { found, templates })
    });
    states.collect()
}

/// Whether a template with the expression is included by its path. To find out, each of them is
/// replaced by one that fails unless Helm renders it for its own sake.
fn is_included(
    mut job: RenderJob,
    expression: &StateExpression,
    tree: &FileTree,
    renderer: RenderQueries<'_>,
) -> bool {
    let mut has_guard = false;
    for (path, text) in &mut job.generated {
        if let Some(name) = name_isolated_template(&job.target, path, text)
            && !expression.find_all(text).is_empty()
        {
            *text = format!(
                r#"{{{{ if ne (base .Template.Name) {name:?} }}}}{{{{ fail "" }}}}{{{{ end }}}}"#
            );
            has_guard = true;
        }
    }
    has_guard && renderer.run(&mut job, tree).is_err()
}

/// Returns the `rendered` templates that have the expression, unless another file has it too.
fn list_affected_templates(
    job: &RenderJob,
    expression: &StateExpression,
    rendered: &HashSet<String>,
) -> Option<HashSet<String>> {
    let users = job.generated.iter().filter(|(_, text)| !expression.find_all(text).is_empty());
    let names = users.map(|(path, text)| {
        let name = name_isolated_template(&job.target, path, text)?;
        rendered.contains(name).then(|| name.to_owned())
    });
    names.collect()
}
