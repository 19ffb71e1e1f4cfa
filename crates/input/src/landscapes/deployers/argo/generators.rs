//! Runs the `list`, `git` and `matrix` generators of an ApplicationSet.

use std::collections::{BTreeSet, HashSet};

use cpcap_base::yaml::merge_json;
use cpcap_base::yaml::{self, YamlDocument};
use serde_json::{Value, json};

use crate::landscapes::deployers::argo::budget::{MemoryBudget, measure_map};
use crate::landscapes::deployers::argo::patterns::{PathPattern, select_by_pathspec};
use crate::landscapes::deployers::argo::repository::GitLocation;
use crate::landscapes::deployers::argo::schema::GENERATOR;
use crate::landscapes::deployers::argo::template::{
    FilledTemplate, Parameters, TemplateFiller, TemplateSyntax, fill_all, format_scalar,
};
use crate::landscapes::deployers::argo::unknown::Unknown;
use crate::landscapes::deployers::decoding::decode_part;
use crate::landscapes::deployers::interface::SourceContext;
use crate::landscapes::deployers::unit::SourceRevision;
use crate::landscapes::files::content::{list_at, parse_documents, string_at};
use crate::landscapes::files::syntax::SyntaxError;
use crate::repository::{is_hidden, split_path};

/// Limits the parameter sets that the generators of one ApplicationSet produce along the way.
const MAX_PARAMETER_SETS: usize = 20_000;

/// The parameters for one Application.
#[derive(Default)]
pub(super) struct ParameterSet {
    pub parameters: Parameters,
    /// The files that a git generator read them from.
    pub files: Vec<String>,
}

pub(super) struct GeneratorRunner<'r> {
    context: &'r SourceContext<'r>,
    syntax: TemplateSyntax,
    count: usize,
    budget: MemoryBudget,
    /// Whether the second generator of a matrix is running.
    is_nested: bool,
    /// Why the parameter sets are only an approximation.
    pub unknown: Option<Unknown>,
}

impl<'r> GeneratorRunner<'r> {
    pub(crate) fn new(context: &'r SourceContext<'r>, syntax: TemplateSyntax) -> Self {
        Self {
            context,
            syntax,
            count: 0,
            budget: MemoryBudget::default(),
            is_nested: false,
            unknown: None,
        }
    }

    /// A generator that cannot run yields one empty set, so that the rest of the template still
    /// shows which paths are concerned. Fails only if the result is too large.
    pub(crate) fn run(&mut self, generator: &Value) -> Result<Vec<ParameterSet>, Unknown> {
        let mut problems = decode_part(generator, GENERATOR);
        // The generators of a matrix are run one by one.
        problems
            .retain(|problem| problem.is_unsupported() && !problem.is_within("matrix.generators"));
        if let Some(problem) = problems.last() {
            self.unknown.get_or_insert(Unknown::Generator(problem.join_keys()));
        }
        let merged = list_at(generator, "/merge/generators");
        let sets = match (&generator["list"], &generator["git"], &generator["matrix"]) {
            (Value::Null, Value::Null, Value::Null) => match merged {
                [] => Err(Unknown::Invalid("has an empty generator")),
                _ => self.run_each(merged),
            },
            (list, Value::Null, Value::Null) => self.run_list(list),
            (Value::Null, git, Value::Null) => {
                self.run_git(git).and_then(|sets| self.add_git_values(&git["values"], sets))
            }
            (Value::Null, Value::Null, matrix) => self.run_matrix(matrix),
            _ => Err(Unknown::Invalid("has several generators in one item")),
        };
        let sets = match sets {
            Ok(sets) => sets,
            Err(Unknown::TooLarge) => return Err(Unknown::TooLarge),
            Err(unknown) => {
                self.unknown.get_or_insert(unknown);
                vec![ParameterSet::default()]
            }
        };
        if generator["matrix"].is_null() {
            self.count += sets.len().max(1);
            self.budget.spend(sets.iter().map(|set| measure_map(&set.parameters)).sum())?;
        }
        if self.count > MAX_PARAMETER_SETS { Err(Unknown::TooLarge) } else { Ok(sets) }
    }

    fn run_each(&mut self, generators: &[Value]) -> Result<Vec<ParameterSet>, Unknown> {
        let mut sets = Vec::new();
        for generator in generators {
            sets.append(&mut self.run(generator)?);
        }
        Ok(sets)
    }

    fn run_list(&self, list: &Value) -> Result<Vec<ParameterSet>, Unknown> {
        let inline = parse_items(string_at(list, "/elementsYaml"))
            .ok_or(Unknown::Invalid("has invalid YAML in `elementsYaml`"))?;
        let mut sets = Vec::new();
        for element in list_at(list, "/elements") {
            let mut parameters = element
                .as_object()
                .cloned()
                .ok_or(Unknown::Invalid("has a list element that is not a map"))?;
            if self.syntax == TemplateSyntax::Flat {
                if let Some(Value::Object(values)) = parameters.remove("values") {
                    parameters.extend(
                        values.into_iter().map(|(key, value)| (format!("values.{key}"), value)),
                    );
                }
                if !parameters.values().all(Value::is_string) {
                    return Err(Unknown::Invalid(
                        "has a list element with a value that is not a string, which requires `goTemplate`",
                    ));
                }
            }
            sets.push(parameters);
        }
        let sets = sets.into_iter().chain(inline);
        Ok(sets.map(|parameters| ParameterSet { parameters, files: Vec::new() }).collect())
    }

    fn run_git(&mut self, git: &Value) -> Result<Vec<ParameterSet>, Unknown> {
        let location =
            GitLocation { url: string_at(git, "/repoURL"), revision: string_at(git, "/revision") };
        // The files here are the best guess for those of a mirror or a missing revision.
        let revision = location.open(self.context).unwrap_or_else(|unknown| {
            self.unknown.get_or_insert(unknown);
            SourceRevision::Current
        });
        let is_current = matches!(revision, SourceRevision::Current);
        let tree = revision.select(self.context.tree, None);
        let mut sets = Vec::new();
        let directories = list_at(git, "/directories");
        if directories.is_empty() {
            for file in select_paths(tree.files_in(""), list_at(git, "/files"), true) {
                let items = tree.read(file).ok();
                let items = items.and_then(|_| parse_items(&tree.read_lossy(file)));
                let mut items = items.unwrap_or_else(|| {
                    self.unknown.get_or_insert_with(|| {
                        match SyntaxError::find(&tree.read_lossy(file)) {
                            Some(error) => Unknown::ParameterSyntax(file.to_owned(), error),
                            None => Unknown::ParameterFile(file.to_owned()),
                        }
                    });
                    vec![Parameters::new()]
                });
                if items.is_empty() && !tree.read_lossy(file).contains('[') {
                    items.push(Parameters::new());
                }
                if sets.len() + items.len() > MAX_PARAMETER_SETS {
                    return Err(Unknown::TooLarge);
                }
                for content in items {
                    let (directory, name) = split_path(file);
                    sets.push(ParameterSet {
                        parameters: self.add_git_parameters(content, git, directory, Some(name)),
                        files: Vec::from_iter(is_current.then(|| file.to_owned())),
                    });
                }
            }
            return Ok(sets);
        }
        let files = tree.files_in("").into_iter();
        let parents = files.flat_map(|file| file.match_indices('/').map(|(end, _)| &file[..end]));
        let parents: BTreeSet<&str> = parents.filter(|path| !is_hidden(path)).collect();
        for directory in select_paths(parents.into_iter().collect(), directories, false) {
            sets.push(ParameterSet {
                parameters: self.add_git_parameters(Parameters::new(), git, directory, None),
                files: Vec::new(),
            });
        }
        Ok(sets)
    }

    /// Adds the parameters that describe the path.
    fn add_git_parameters(
        &self,
        content: Parameters,
        git: &Value,
        directory: &str,
        file_name: Option<&str>,
    ) -> Parameters {
        let directory = if directory.is_empty() { "." } else { directory };
        let basename = split_path(directory).1;
        let mut path = json!({"basename": basename, "basenameNormalized": normalize(basename)});
        if let Some(name) = file_name {
            path["filename"] = name.into();
            path["filenameNormalized"] = normalize(name).into();
        }
        let prefix = string_at(git, "/pathParamPrefix");
        let mut parameters = Parameters::new();
        if self.syntax == TemplateSyntax::Flat {
            let key = match prefix {
                "" => "path".to_owned(),
                _ => format!("{prefix}.path"),
            };
            flatten("", &content.into(), &mut parameters);
            flatten(&key, &path, &mut parameters);
            for (index, segment) in directory.split('/').enumerate() {
                parameters.insert(format!("{key}[{index}]"), segment.into());
            }
            parameters.insert(key, directory.into());
        } else {
            path["path"] = directory.into();
            path["segments"] = directory.split('/').collect();
            parameters = content;
            match prefix {
                "" => parameters.insert("path".to_owned(), path),
                _ => parameters.insert(prefix.to_owned(), json!({"path": path})),
            };
        }
        parameters
    }

    fn add_git_values(
        &mut self,
        values: &Value,
        mut sets: Vec<ParameterSet>,
    ) -> Result<Vec<ParameterSet>, Unknown> {
        if !values.is_object() {
            return Ok(sets);
        }
        let copies = self.fill(values, &sets)?;
        for (set, copy) in sets.iter_mut().zip(copies) {
            copy.unknown.map_or(Ok(()), Err)?;
            if self.syntax == TemplateSyntax::Flat {
                flatten("values", &copy.value, &mut set.parameters);
            } else {
                set.parameters.insert("values".to_owned(), copy.value);
            }
        }
        Ok(sets)
    }

    fn run_matrix(&mut self, matrix: &Value) -> Result<Vec<ParameterSet>, Unknown> {
        let [first, second] = list_at(matrix, "/generators") else {
            return Err(Unknown::Invalid("has a matrix without exactly two generators"));
        };
        let mut sets = Vec::new();
        // The `values` of a git generator also refer to its own parameters.
        let mut second = second.clone();
        let values = second.pointer_mut("/git/values").map(Value::take);
        let outer_sets = self.run(first)?;
        for (outer, copy) in outer_sets.iter().zip(self.fill(&second, &outer_sets)?) {
            let mut second = copy.unknown.map_or(Ok(copy.value), Err)?;
            if let Some((values, target)) = values.as_ref().zip(second.pointer_mut("/git/values")) {
                *target = TemplateFiller::new(self.syntax.strict(), &outer.parameters).fill(values);
            }
            let was_nested = std::mem::replace(&mut self.is_nested, true);
            let inner_sets = self.run(&second)?;
            self.is_nested = was_nested;
            for mut inner in inner_sets {
                self.budget.spend(measure_map(&outer.parameters))?;
                let conflicts = |(key, value): (&String, &Value)| {
                    inner.parameters.get(key).is_some_and(|inner_value| inner_value != value)
                };
                if self.syntax == TemplateSyntax::Flat && outer.parameters.iter().any(conflicts) {
                    return Err(Unknown::Invalid(
                        "has a matrix whose generators set one parameter to different values",
                    ));
                }
                for (key, value) in &outer.parameters {
                    merge_json(inner.parameters.entry(key).or_insert(Value::Null), value);
                }
                inner.files.extend_from_slice(&outer.files);
                sets.push(inner);
            }
        }
        Ok(sets)
    }

    /// Helm is not asked about sets that may lack parameters, because it would take those for empty.
    pub(crate) fn fill(
        &mut self,
        template: &Value,
        sets: &[ParameterSet],
    ) -> Result<Vec<FilledTemplate>, Unknown> {
        let is_exact = self.unknown.is_none();
        let syntax = if is_exact { self.syntax } else { self.syntax.strict() };
        let renderer = if is_exact && !self.is_nested { self.context.renderer } else { None };
        let sets: Vec<&Parameters> = sets.iter().map(|set| &set.parameters).collect();
        fill_all(
            template,
            &sets,
            syntax,
            &SourceContext { renderer, ..*self.context },
            &mut self.budget,
        )
    }
}

/// Keeps the `paths` that match one of the `entries`, and none that has `exclude`.
fn select_paths<'t>(mut paths: Vec<&'t str>, entries: &[Value], are_files: bool) -> Vec<&'t str> {
    let mut selected = HashSet::new();
    let mut excluded = HashSet::new();
    for entry in entries {
        let text = string_at(entry, "/path");
        let matches: Vec<&str> = if are_files {
            select_by_pathspec(text, &paths)
        } else {
            let pattern = PathPattern::directory(text);
            let is_match = |path: &&str| pattern.matches(path);
            paths.iter().copied().filter(is_match).collect()
        };
        if entry["exclude"] == true { excluded.extend(matches) } else { selected.extend(matches) }
    }
    paths.retain(|path| selected.contains(path) && !excluded.contains(path));
    paths
}

/// Parses a map, or a list of maps.
fn parse_items(text: &str) -> Option<Vec<Parameters>> {
    if !yaml::read(text).iter().all(YamlDocument::readable) {
        return None;
    }
    let items = match parse_documents(text).into_iter().find(|document| !document.is_null()) {
        Some(Value::Array(items)) => items,
        document => Vec::from_iter(document),
    };
    items.iter().map(|item| item.as_object().cloned()).collect()
}

/// Adds the scalars in `value`, with their keys and indices joined by dots.
fn flatten(key: &str, value: &Value, flat: &mut Parameters) {
    let join = |child: &str| match key {
        "" => child.to_owned(),
        _ => format!("{key}.{child}"),
    };
    match value {
        Value::Object(entries) => {
            for (child, value) in entries {
                flatten(&join(child), value, flat);
            }
        }
        Value::Array(items) => {
            for (index, item) in items.iter().enumerate() {
                flatten(&join(&index.to_string()), item, flat);
            }
        }
        scalar => drop(flat.insert(key.to_owned(), format_scalar(scalar).into())),
    }
}

/// Turns the name of a file or directory into a DNS name.
fn normalize(name: &str) -> String {
    let is_invalid = |c: char| !c.is_ascii_alphanumeric() && c != '.';
    let name = name.to_lowercase().replace(is_invalid, "-");
    name.trim_matches(['-', '.']).to_owned()
}
