//! Translates a Helm source into the `helm template` command of Argo CD.

use std::collections::HashSet;

use cpcap_base::config::file::HelmRelease;
use serde_json::Value;

use crate::landscapes::deployers::argo::patterns::expand_values_pattern;
use crate::landscapes::deployers::argo::source::{ApplicationSource, is_zero, locate};
use crate::landscapes::deployers::argo::unknown::Unknown;
use crate::landscapes::deployers::interface::SourceContext;
use crate::landscapes::error::RenderError;
use crate::landscapes::files::content::{list_at, string_at, strings_in};
use crate::landscapes::rendering::render::RenderJob;
use crate::repository::{FileTree, is_pattern, join_path};

/// An item of `valueFiles` or `fileParameters`.
pub(super) struct FileReference<'a> {
    /// The path from the root of the repository.
    pub path: String,
    /// The source that `$NAME/` refers to.
    pub source: Option<&'a Value>,
}

impl<'a> ApplicationSource<'a> {
    /// Returns `None` for a URL, or a path outside the repository.
    pub(crate) fn resolve_file(&self, text: &str) -> Option<FileReference<'a>> {
        let named = text.strip_prefix('$').and_then(|rest| rest.split_once('/'));
        let referenced = named.and_then(|(name, rest)| {
            Some((self.application.sources().iter().find(|source| source["ref"] == name)?, rest))
        });
        let text = self.expand_variables(referenced.map_or(text, |(_, rest)| rest));
        let directory = if referenced.is_some() || text.starts_with('/') {
            ""
        } else {
            self.path.as_deref()?
        };
        if text.contains("://") {
            return None;
        }
        Some(FileReference {
            path: join_path(directory, text.trim_start_matches('/'))?,
            source: referenced.map(|(source, _)| source),
        })
    }

    /// Lists the `valueFiles`, which may have wildcards, and the files of `fileParameters`.
    pub(crate) fn list_helm_files(&self) -> Vec<String> {
        let helm = &self.spec["helm"];
        let texts = strings_in(&helm["valueFiles"]).into_iter().chain(
            list_at(helm, "/fileParameters").iter().map(|parameter| string_at(parameter, "/path")),
        );
        let files = texts.filter_map(|text| self.resolve_file(text));
        files.map(|file| file.path).collect()
    }

    /// Returns the release without any values.
    pub(crate) fn describe_release(&self) -> HelmRelease {
        let helm = &self.spec["helm"];
        let read = |key| helm[key].as_str().filter(|text| !text.is_empty());
        let name = read("releaseName").unwrap_or(self.application.name());
        let namespace = read("namespace").or(self.application.namespace());
        HelmRelease {
            chart: self.path.clone().unwrap_or_default(),
            values: Vec::new(),
            release: Some(name.to_owned()),
            namespace: namespace.map(str::to_owned),
            kube_version: read("kubeVersion").map(str::to_owned),
            api_versions: strings_in(&helm["apiVersions"]).into_iter().map(str::to_owned).collect(),
        }
    }
}

struct HelmJobBuilder<'b> {
    source: &'b ApplicationSource<'b>,
    /// The revision that has the chart.
    tree: &'b FileTree,
    context: &'b SourceContext<'b>,
    /// The files of the current revision that are passed as text.
    copied: Vec<String>,
    missing: Option<String>,
}

/// A file that Helm reads.
#[derive(Clone, PartialEq, Eq, Hash)]
struct HelmFile {
    path: String,
    /// The contents, if the file is in another revision than the chart.
    text: Option<String>,
}

pub(super) fn build_job(
    source: &ApplicationSource<'_>,
    tree: &FileTree,
    context: &SourceContext<'_>,
) -> Result<RenderJob, Unknown> {
    let helm = &source.spec["helm"];
    let mut release = source.describe_release();
    // Helm would evaluate it as a template.
    if release.release.iter().any(|name| name.contains("{{")) {
        return Err(Unknown::Invalid("has an invalid release name"));
    }
    let mut builder = HelmJobBuilder { source, tree, context, copied: Vec::new(), missing: None };
    let mut files = builder.list_values_files()?.into_iter().peekable();
    while let Some(file) = files.next_if(|file| file.text.is_none()) {
        release.values.push(file.path);
    }
    let mut job = RenderJob::helm(tree, "", &release);
    for HelmFile { path, text } in files {
        builder.copied.extend(text.is_none().then(|| path.clone()));
        job.add_values(text.unwrap_or_else(|| tree.read_lossy(&path)));
    }
    match (&helm["valuesObject"], string_at(helm, "/values")) {
        (Value::Null, "") => {}
        (Value::Null, text) => match find_unfilled_parameter(text) {
            Some(key) => return Err(Unknown::MissingParameter(key.to_owned())),
            None => job.add_values(text.to_owned()),
        },
        (object, _) => job.add_values(object.to_string()),
    }
    builder.add_parameters(&mut job)?;
    if helm["skipSchemaValidation"] != true {
        job.validate_values(tree);
    }
    job.problem = job.problem.or(builder.missing.map(RenderError::Missing));
    job.namespace = source.application.namespace().map(str::to_owned);
    job.values_files.extend_from_slice(&builder.copied);
    job.definitions = builder.copied;
    Ok(job)
}

impl<'b> HelmJobBuilder<'b> {
    /// Lists each file once: where it is first named, or else where a pattern first matches it.
    fn list_values_files(&mut self) -> Result<Vec<HelmFile>, Unknown> {
        let helm = &self.source.spec["helm"];
        let may_be_missing = helm["ignoreMissingValueFiles"] == true;
        let mut entries = Vec::new();
        let mut named = HashSet::new();
        for text in strings_in(&helm["valueFiles"]) {
            let reference = self.resolve_file(text)?;
            let is_glob = is_pattern(&reference.path);
            let files = self.find_files(reference, is_glob, may_be_missing)?;
            if !is_glob {
                named.extend(files.iter().cloned());
            }
            entries.push((is_glob, files));
        }
        let mut listed = HashSet::new();
        let mut ordered = Vec::new();
        for (is_glob, mut files) in entries {
            files.retain(|file| !(is_glob && named.contains(file)) && listed.insert(file.clone()));
            ordered.append(&mut files);
        }
        Ok(ordered)
    }

    fn resolve_file(&self, text: &str) -> Result<FileReference<'b>, Unknown> {
        let reference = self.source.resolve_file(text);
        reference.ok_or(Unknown::Invalid("reads values from outside the repository"))
    }

    fn find_files(
        &mut self,
        FileReference { path, source }: FileReference<'_>,
        is_glob: bool,
        may_be_missing: bool,
    ) -> Result<Vec<HelmFile>, Unknown> {
        let revision = source.map(|source| locate(source).open(self.context));
        let revision = revision.transpose()?;
        let tree = revision
            .as_ref()
            .map_or(self.tree, |revision| revision.select(self.context.tree, None));
        let paths = if is_glob {
            expand_values_pattern(&path, &tree.files_in(""))
        } else {
            tree.files_in(&path).into_iter().filter(|file| *file == path).collect()
        };
        if paths.is_empty() && !may_be_missing {
            self.missing.get_or_insert(path);
        }
        let is_elsewhere = !std::ptr::eq(tree, self.tree);
        if is_elsewhere && std::ptr::eq(tree, self.context.tree) {
            self.copied.extend(paths.iter().copied().map(str::to_owned));
        }
        let read = |path: &str| HelmFile {
            path: path.to_owned(),
            text: is_elsewhere.then(|| tree.read_lossy(path)),
        };
        Ok(paths.into_iter().map(read).collect())
    }

    fn add_parameters(&mut self, job: &mut RenderJob) -> Result<(), Unknown> {
        let helm = &self.source.spec["helm"];
        for parameter in list_at(helm, "/parameters") {
            let name = string_at(parameter, "/name");
            let value =
                escape_commas(&self.source.expand_variables(string_at(parameter, "/value")));
            if parameter["forceString"] == true {
                job.set_string(name, &value);
            } else {
                job.set_value(name, &value);
            }
        }
        for parameter in list_at(helm, "/fileParameters") {
            let name = string_at(parameter, "/name");
            // Helm would take the rest of the name for the path of another file.
            if name.contains([',', '=']) {
                return Err(Unknown::Invalid("has an invalid name in `fileParameters`"));
            }
            let reference = self.resolve_file(string_at(parameter, "/path"))?;
            for HelmFile { path, text } in self.find_files(reference, false, false)? {
                job.set_file(name, text.unwrap_or_else(|| self.tree.read_lossy(&path)));
                self.copied.push(path);
            }
        }
        Ok(())
    }
}

/// Finds a value that starts with an unquoted `{{key}}`, which Helm cannot parse. An ApplicationSet
/// leaves that in place if no generator has the key.
fn find_unfilled_parameter(values: &str) -> Option<&str> {
    let mut keys = values.lines().filter_map(|line| {
        let (_, value) = line.split_once(": ").filter(|(key, _)| !key.contains('#'))?;
        let (key, _) = value.trim_start().strip_prefix("{{")?.split_once("}}")?;
        Some(key.trim())
    });
    // Other expressions are for the chart's `tpl`.
    keys.find(|key| key.starts_with(char::is_alphabetic) && !key.contains(' '))
}

/// Returns whether a `helm` source can express the settings.
pub(super) fn has_only_values_files(helm: &Value) -> bool {
    let inline = ["values", "valuesObject", "parameters", "fileParameters"];
    let is_empty = |value: &Value| match value {
        Value::Object(entries) => entries.is_empty(),
        value => is_zero(value),
    };
    inline.iter().all(|key| is_empty(&helm[key]))
}

/// Keeps Helm from splitting a value, unless it is a list such as `{a,b}`.
fn escape_commas(value: &str) -> String {
    if value.starts_with('{') && value.ends_with('}') {
        value.to_owned()
    } else {
        value.replace("\\,", ",").replace(',', "\\,")
    }
}
