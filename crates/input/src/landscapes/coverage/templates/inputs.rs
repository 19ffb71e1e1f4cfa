//! Finds changes to the variables and included files of templates that cpcap cannot render.
//!
//! Variables are matched by name. A common name, such as `version`, fails the check only in a file
//! that names the template, or whose path has a word such as `vars`, `defaults` or `values`.

use std::collections::{BTreeSet, HashMap};

use cpcap_base::coverage::UNTRACED_EDIT;

use crate::landscapes::coverage::edited_inputs::has_same_data;
use crate::landscapes::coverage::templates::inline::list_object_variables;
use crate::landscapes::coverage::templates::variables::{
    Definition, add_indirect_variables, find_definitions, list_variables,
};
use crate::landscapes::coverage::templates::{TEMPLATE_HELP, add_template_gap, is_unread};
use crate::landscapes::files::content::{
    find_syntax_error, is_documentation, is_spiff_template, top_level_value,
};
use crate::landscapes::files::hunks::{CodeLines, TextChange, list_names, names_file, words};
use crate::landscapes::files::inline_files::InlineForm;
use crate::landscapes::loading::inline_objects::{
    has_inline_objects, is_template_of_other_kinds, list_inline_files,
};
use crate::landscapes::loading::loader::ManifestLoader;
use crate::repository::{FileTree, is_manifest_name, split_path};

/// The extensions of the files that can define variables, in addition to YAML and JSON.
const VARIABLE_EXTENSIONS: [&str; 12] =
    ["bash", "cfg", "conf", "env", "envrc", "hcl", "ini", "mk", "properties", "sh", "tf", "tfvars"];
/// Words in the path of a file that mainly holds variables.
const VARIABLE_LOCATIONS: [&str; 10] = [
    "defaults",
    "env",
    "environments",
    "inventories",
    "inventory",
    "parameters",
    "tfvars",
    "values",
    "variables",
    "vars",
];
/// Words in a line that reads another file.
const INCLUDES: [&str; 10] = [
    "cat",
    "extends",
    "file",
    "import",
    "importstr",
    "include",
    "load",
    "lookup",
    "readFile",
    "source",
];
/// The keys with which Ansible and Terraform pass each item of a list to a template.
const LOOP_KEYS: [&str; 4] = ["for_each", "loop", "with_dict", "with_items"];

/// How much suggests that a key is the template's variable of the same name.
#[derive(Clone, Copy, PartialEq, Eq)]
enum NameMatch {
    /// The name is distinctive, or the file is one for variables.
    Likely,
    /// It is a top-level key of any file.
    Possible,
}

struct ForeignTemplate<'t> {
    path: &'t str,
    variables: BTreeSet<String>,
    /// The lines that read other files.
    includes: Vec<String>,
}

/// A file that can define variables.
struct VariableFile<'t> {
    path: &'t str,
    lines: CodeLines,
}

pub(super) fn find_template_input_gaps(
    loader: &mut ManifestLoader<'_>,
    base: &FileTree,
    directory: &str,
) {
    let head = loader.head;
    let inventory = loader.inventory(loader.head_revision(), directory);
    let scripts: Vec<String> = list_inline_files(loader, directory)
        .into_iter()
        .filter_map(|(path, form)| (form != InlineForm::Quotation).then_some(path))
        .collect();
    let cache = &loader.cache;
    let mut changed = head.changed_files(base);
    changed.retain(|path| {
        !(loader.is_excluded(path)
            || inventory.object_files.contains(*path)
            || cache.rendered_paths.contains(*path)
            || cache.deployer_paths.contains(*path)
            || cache.unchecked.contains_key(*path))
    });
    if changed.is_empty() {
        return;
    }
    let mut paths: Vec<&String> = inventory.foreign_templates.iter().chain(&scripts).collect();
    paths.extend(&inventory.object_files);
    paths.retain(|path| {
        !cache.deployer_paths.contains(*path) && !cache.values_paths.contains(*path)
    });
    let mut templates: Vec<ForeignTemplate<'_>> = paths
        .into_iter()
        .filter_map(|path| ForeignTemplate::read(head, path, scripts.contains(path)))
        .collect();
    if templates.is_empty() {
        return;
    }
    let files = list_variable_files(head);
    templates.iter_mut().for_each(|template| template.follow_variables(&files));
    for path in changed {
        let old = base.read_lossy(path);
        let new = head.read_lossy(path);
        let change = TextChange::new(&old, &new);
        if change.hunks.is_empty() || has_same_data(path, &old, &new) {
            continue;
        }
        let find = |strictness| {
            templates
                .iter()
                .filter(|template| template.path != path)
                .filter_map(|template| {
                    Some((template.path, template.describe_input(path, &change, strictness)?))
                })
                .min_by_key(|(template, _)| is_validated_manifest(loader, template))
        };
        let likely = find(NameMatch::Likely);
        let is_likely = likely.is_some();
        let Some((template, relation)) = likely.or_else(|| find(NameMatch::Possible)) else {
            continue;
        };
        let name = loader.display_name(template);
        if !is_likely || is_validated_manifest(loader, template) {
            let problem = format!("{relation} {name}, and the new value was not checked");
            loader.note_unreached(path, 1, UNTRACED_EDIT, &problem, TEMPLATE_HELP);
        } else {
            let problem =
                format!("{relation} {name}, which has Gardener objects that cpcap cannot render");
            add_template_gap(loader, path, &problem, true);
        }
    }
}

/// Returns whether a file was validated except for single values. In the file of a template
/// engine, an expression can stand for a whole part of the object.
fn is_validated_manifest(loader: &ManifestLoader<'_>, path: &str) -> bool {
    let text = loader.head.read_lossy(path);
    if is_unread(loader, path) {
        false
    } else if is_manifest_name(path) {
        !has_inline_objects(loader, path) && find_syntax_error(&text).is_none()
    } else {
        !text.contains("{{")
    }
}

/// The file names in templates and in the scripts that name them, each with one such template.
pub(crate) struct TemplateReferences(HashMap<String, String>);

impl TemplateReferences {
    pub(crate) fn scan(loader: &ManifestLoader<'_>, templates: &BTreeSet<String>) -> Self {
        let mut references = HashMap::new();
        let by_name: HashMap<&str, &String> =
            templates.iter().map(|path| (split_path(path).1, path)).collect();
        for path in loader.head.files_in("") {
            if templates.is_empty() || is_documentation(path) || !loader.is_unrendered(path) {
                continue;
            }
            let text = loader.head.read_lossy(path);
            let named = || list_names(&text).find_map(|name| by_name.get(name).copied());
            if let Some(template) = templates.get(path).or_else(named) {
                for name in list_names(&text).chain([path]) {
                    references.entry(name.to_owned()).or_insert_with(|| template.clone());
                }
            }
        }
        Self(references)
    }

    /// Returns a template that is used together with a file.
    pub(crate) fn find_template(&self, path: &str) -> Option<&str> {
        self.0.get(path).or_else(|| self.0.get(split_path(path).1)).map(String::as_str)
    }
}

impl<'t> ForeignTemplate<'t> {
    /// Returns `None` if the file has no inputs.
    fn read(tree: &FileTree, path: &'t str, is_script: bool) -> Option<Self> {
        let text = tree.read_lossy(path);
        let is_spiff = is_spiff_template(&text);
        let is_manifest = is_manifest_name(path) && !is_script && !is_spiff;
        if is_manifest && !["{{", "{%", "${"].iter().any(|mark| text.contains(mark))
            || is_template_of_other_kinds(&text)
        {
            return None;
        }
        let lines = CodeLines::new(&text);
        let mut variables = BTreeSet::new();
        if is_script || path.ends_with(".tf") {
            variables = list_object_variables(&lines);
        }
        if variables.is_empty() && !is_script {
            variables = list_variables(&lines.code.join("\n"));
        }
        if is_spiff {
            let expressions = text.split("((").skip(1).filter_map(|rest| rest.split("))").next());
            variables.extend(expressions.flat_map(words).map(str::to_owned));
        }
        // A variable that the file always sets itself is not an input.
        for definition in find_definitions(&lines, &variables.clone()) {
            let name = definition.name;
            let line = definition.code[0];
            if line.contains(&format!("{name}=")) && !list_variables(line).contains(name) {
                variables.remove(name);
            }
        }
        let is_include = |line: &&str| {
            line.trim_start().starts_with(". ") || words(line).any(|word| INCLUDES.contains(&word))
        };
        let includes = lines.significant().filter(is_include).map(str::to_owned);
        let includes: Vec<String> = includes.collect();
        (!variables.is_empty() || !includes.is_empty()).then_some(Self {
            path,
            variables,
            includes,
        })
    }

    fn follow_variables(&mut self, files: &[VariableFile<'_>]) {
        let loop_keys = LOOP_KEYS.map(str::to_owned).into();
        let mut related = Vec::new();
        for file in files {
            let is_caller = self.is_called_by(file.path, &file.lines);
            if is_caller && ["item", "each"].iter().any(|name| self.variables.contains(*name)) {
                for definition in find_definitions(&file.lines, &loop_keys) {
                    self.variables.insert(definition.name.to_owned());
                }
            }
            // A Terraform module gets its variables from a file that names only its directory.
            if is_caller || is_variable_location(file.path) || file.path.ends_with(".tf") {
                related.push(&file.lines);
            }
        }
        add_indirect_variables(&mut self.variables, &related);
    }

    /// Returns whether a file is this template, or names it.
    fn is_called_by(&self, path: &str, lines: &CodeLines) -> bool {
        let name = split_path(self.path).1;
        path == self.path || lines.significant().any(|line| names_file(line, name))
    }

    /// Describes how the change of a file affects the template, if it does.
    fn describe_input(
        &self,
        path: &str,
        change: &TextChange,
        strictness: NameMatch,
    ) -> Option<String> {
        let (directory, name) = split_path(path);
        if self.includes.iter().any(|line| names_file(line, name)) {
            return Some("is read by".to_owned());
        }
        if !can_define_variables(path, &change.new) {
            return None;
        }
        let is_caller = self.is_called_by(path, &change.new);
        let is_module = path.ends_with(".tf") && directory == split_path(self.path).0;
        // Any file can have a key such as `name` or `version`.
        let is_variable = |definition: &Definition<'_>| match definition.name {
            name if LOOP_KEYS.contains(&name) => is_caller,
            _ if strictness == NameMatch::Possible => definition.is_top_level,
            name if name.contains(|c: char| c == '_' || c.is_uppercase()) => true,
            name => {
                is_module
                    || is_caller && name != "name"
                    || is_variable_location(path) && definition.is_top_level
            }
        };
        let mut old = find_definitions(&change.old, &self.variables);
        let mut new = find_definitions(&change.new, &self.variables);
        old.retain(is_variable);
        new.retain(is_variable);
        let mut differing = new.iter().filter(|definition| !old.contains(definition));
        let removed = || old.iter().find(|definition| !new.contains(definition));
        let definition = differing.next().or_else(removed)?;
        let verb = if strictness == NameMatch::Likely { "changes" } else { "may change" };
        Some(format!("{verb} the variable `{}` of", definition.name))
    }
}

fn list_variable_files(tree: &FileTree) -> Vec<VariableFile<'_>> {
    let files = tree
        .files_in("")
        .into_iter()
        .filter(|path| has_variable_extension(path))
        .map(|path| VariableFile { path, lines: CodeLines::new(&tree.read_lossy(path)) });
    files.filter(|file| can_define_variables(file.path, &file.lines)).collect()
}

fn has_variable_extension(path: &str) -> bool {
    let name = split_path(path).1;
    let is_known = |(_, extension)| VARIABLE_EXTENSIONS.contains(&extension);
    is_manifest_name(path) || name.starts_with(".env") || name.rsplit_once('.').is_none_or(is_known)
}

/// The fields of a Kubernetes object are not variables.
fn can_define_variables(path: &str, lines: &CodeLines) -> bool {
    let mut lines = lines.significant();
    has_variable_extension(path)
        && !is_documentation(path)
        && !lines.any(|line| top_level_value(line, "apiVersion").is_some())
}

fn is_variable_location(path: &str) -> bool {
    let mut parts = words(path).flat_map(|word| word.split('_'));
    parts.any(|part| VARIABLE_LOCATIONS.contains(&part))
}
