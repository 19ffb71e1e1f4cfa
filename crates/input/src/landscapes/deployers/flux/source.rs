//! Finds out which repository and revision a Flux source stands for.
//!
//! A source is this repository if it has the URL of one of its git remotes, or of `flux-system`. A
//! source that the repository does not define is assumed to have the files of the change, if the
//! path exists here.

use cpcap_base::model::constraint::Constraint;
use cpcap_base::model::version::Version;
use serde_json::{Value, json};

use crate::landscapes::deployers::definition::Definition;
use crate::landscapes::deployers::field_gaps::{list_field_gaps, unsupported_field};
use crate::landscapes::deployers::flux::artifact::{Artifact, artifact_path};
use crate::landscapes::deployers::flux::schema::SCHEMAS;
use crate::landscapes::deployers::interface::{SourceContext, UnitContext};
use crate::landscapes::deployers::objects::{ClusterObject, ObjectReference, ObjectStore};
use crate::landscapes::deployers::unit::{GapScope, SourceRevision, UnitGap};
use crate::landscapes::files::content::{list_at, string_at};
use crate::landscapes::rendering::kustomize::Kustomization;
use crate::repository::{is_within, normalize_url, split_path};

/// The name that `flux bootstrap` gives to the repository itself.
const OWN_SOURCE: &str = "flux-system";
const GIT_REPOSITORY: &str = "GitRepository";

#[derive(Clone, Copy, PartialEq, Eq)]
enum Identity {
    Own,
    /// No URL of this repository is known.
    Undetermined,
    /// Another repository, which may be a fork or a mirror of this one.
    Similar,
    Foreign,
}

/// Returns the source objects that a Kustomization or HelmRelease reads, as far as they are known.
pub(super) fn list_references(object: &Value, objects: &ObjectStore) -> Vec<ObjectReference> {
    let read = |owner: &Value| {
        let pointers = ["/spec/sourceRef", "/spec/chart/spec/sourceRef", "/spec/chartRef"];
        let direct = pointers.iter().filter_map(|pointer| owner.pointer(pointer));
        let direct = direct.map(|reference| ObjectReference::read(reference, owner));
        let includes = list_includes(owner).map(|include| include.repository);
        direct.chain(includes).collect::<Vec<_>>()
    };
    let mut references = read(object);
    // A HelmChart leads to a GitRepository, and that to those which it includes.
    for _ in 0..2 {
        let found = references.iter().filter_map(|reference| objects.find(reference));
        let mut next: Vec<_> = found.flat_map(|source| read(&source.object)).collect();
        next.retain(|reference| !references.contains(reference));
        references.append(&mut next);
    }
    references.push(own_source());
    references
}

fn own_source() -> ObjectReference {
    ObjectReference {
        kind: GIT_REPOSITORY.to_owned(),
        namespace: String::new(),
        name: OWN_SOURCE.to_owned(),
    }
}

struct Include {
    repository: ObjectReference,
    from: String,
    to: String,
}

fn list_includes(source: &Value) -> impl Iterator<Item = Include> {
    list_at(source, "/spec/include").iter().filter_map(|include| {
        let repository = ObjectReference {
            kind: GIT_REPOSITORY.to_owned(),
            ..ObjectReference::read(&include["repository"], source)
        };
        Some(Include {
            from: artifact_path(string_at(include, "/fromPath"))?,
            to: artifact_path(include["toPath"].as_str().unwrap_or(&repository.name))?,
            repository,
        })
    })
}

/// The sources as the cluster of a definition has them.
struct SourceFinder<'c> {
    context: SourceContext<'c>,
    definition_file: &'c str,
}

impl<'c> SourceFinder<'c> {
    fn find(&self, reference: &ObjectReference) -> Option<&'c ClusterObject> {
        self.context.objects.find_near(reference, self.definition_file)
    }

    fn identify(&self, source: &Value) -> Identity {
        let url = normalize_url(string_at(source, "/spec/url"));
        let bootstrap = self.find(&own_source());
        let mut own_urls = self.context.origin.urls().to_vec();
        own_urls.extend(
            bootstrap.map(|bootstrap| normalize_url(string_at(&bootstrap.object, "/spec/url"))),
        );
        let has_same_name = |own_url: &String| split_path(own_url).1 == split_path(&url).1;
        if source["metadata"]["name"] == OWN_SOURCE || own_urls.contains(&url) {
            Identity::Own
        } else if source["kind"] != GIT_REPOSITORY || own_urls.is_empty() || url.contains("${") {
            Identity::Undetermined
        } else if bootstrap.is_none() || own_urls.iter().any(has_same_name) {
            Identity::Similar
        } else {
            Identity::Foreign
        }
    }

    /// Returns whether a source moves together with the Flux objects of this repository.
    fn follows_change(&self, source: &Value) -> bool {
        let revision = name_revision(source);
        let is_bootstrap = |bootstrap: &ClusterObject| name_revision(&bootstrap.object) == revision;
        source["kind"] != GIT_REPOSITORY
            || source["metadata"]["name"] == OWN_SOURCE
            || self.find(&own_source()).is_some_and(is_bootstrap)
            || revision.is_none_or(|(key, name)| {
                key == "branch"
                    && (name.contains("${") || self.context.origin.is_target_branch(name))
            })
    }

    fn is_current(&self, source: &Value) -> bool {
        matches!(self.identify(source), Identity::Own | Identity::Undetermined)
            && self.follows_change(source)
    }

    fn select_revision(&self, source: &Value) -> SourceRevision {
        let open = || {
            let name = match name_revision(source)? {
                ("semver", range) => {
                    let range = Constraint::parse(range).ok()?;
                    let tags = self.context.origin.tags().iter();
                    let versions = tags.filter_map(|tag| Some((Version::parse(tag)?, tag)));
                    let matching = versions.filter(|(version, _)| range.check(version));
                    let (_, tag) = matching.max_by(|a, b| a.0.cmp_precedence(&b.0))?;
                    format!("refs/tags/{tag}")
                }
                ("tag", tag) => format!("refs/tags/{tag}"),
                (_, name) => name.to_owned(),
            };
            self.context.tree.open_revision(&name)
        };
        match self.identify(source) {
            _ if self.is_current(source) => SourceRevision::Current,
            Identity::Similar | Identity::Foreign => SourceRevision::Unavailable,
            _ => open().map_or(SourceRevision::Unavailable, SourceRevision::Pinned),
        }
    }
}

/// Returns the field of `ref` that takes precedence, and its value.
fn name_revision(source: &Value) -> Option<(&'static str, &str)> {
    let read = |key: &'static str| Some((key, source["spec"]["ref"][key].as_str()?));
    let (key, name) = ["commit", "name", "semver", "tag", "branch"].into_iter().find_map(read)?;
    let branch = name.strip_prefix("refs/heads/");
    Some(branch.map_or((key, name), |branch| ("branch", branch)))
}

/// Moves the targets in other repositories to `remotes`, and adds the included directories.
pub(super) fn resolve(definition: &mut Definition, context: &SourceContext<'_>) {
    let Some(reference) = definition.source.clone() else {
        return;
    };
    let file = definition.file.clone();
    let finder = SourceFinder { context: *context, definition_file: &file };
    let is_git = reference.kind == GIT_REPOSITORY;
    let Some(ClusterObject { object, files }) = finder.find(&reference) else {
        return definition.separate_remotes(|target| target.is_empty() && !is_git);
    };
    let mut included = Vec::new();
    for Include { repository, from, to } in list_includes(object) {
        let may_read = |target: &String| {
            is_within(&to, target)
                || is_within(target, &to)
                || Kustomization::find(context.tree, target).is_some()
        };
        let is_current = |other: &ClusterObject| finder.is_current(&other.object);
        if definition.targets.iter().any(may_read)
            && finder.find(&repository).is_none_or(is_current)
        {
            included.push(from);
        }
    }
    let identity = finder.identify(object);
    if identity == Identity::Foreign {
        definition.foreign_targets =
            definition.targets.iter().filter(|target| !target.is_empty()).cloned().collect();
    }
    if identity == Identity::Own
        && is_git
        && finder.is_current(object)
        && object["spec"]["include"].is_null()
        && let Some(target) = definition.targets.first()
        && !context.tree.has_files_in(target)
    {
        definition.obstacle =
            Some(format!("cannot be reconciled, because `{target}` is not in the repository"));
    }
    // Every repository has a root, so that path alone does not identify this one.
    let is_own_root = is_git && (identity == Identity::Own || finder.is_current(object));
    definition.separate_remotes(|target| {
        identity == Identity::Foreign || target.is_empty() && !is_own_root
    });
    if identity != Identity::Foreign {
        definition.targets.append(&mut included);
    }
    if !definition.targets.is_empty() {
        definition.source_files.extend_from_slice(files);
    }
}

/// The source of one Kustomization or HelmRelease.
pub(super) struct FluxSource<'c> {
    finder: SourceFinder<'c>,
    /// Null if the repository does not define it.
    object: &'c Value,
    pub revision: SourceRevision,
    pub gaps: Vec<UnitGap>,
}

impl<'c> FluxSource<'c> {
    pub(crate) fn new(
        reference: &ObjectReference,
        definition: &'c Definition,
        context: &UnitContext<'c>,
    ) -> Self {
        let finder = SourceFinder { context: context.source, definition_file: &definition.file };
        let found = finder.find(reference);
        let object = found.map_or(&Value::Null, |source| &source.object);
        let mut source = Self {
            revision: found
                .map_or_else(SourceRevision::default, |_| finder.select_revision(object)),
            finder,
            object,
            gaps: Vec::new(),
        };
        if let Some(found) = found {
            source.add_gaps(found.files.first().unwrap_or(&definition.file), definition);
        } else if reference.name != OWN_SOURCE || source.finder.find(&own_source()).is_some() {
            let ObjectReference { kind, namespace, name } = reference;
            source.gaps.push(UnitGap {
                file: definition.file.clone(), line: None,
                problem: format!(
                    "makes {} read the {kind} `{namespace}/{name}`, which is not defined in the repository",
                    definition.describe()
                ),
                help: "add it, or correct the reference".to_owned(),
                cause: json!(["sourceRef", kind, namespace, name]),
                scope: GapScope::Addition,
            });
        }
        source
    }

    fn add_gaps(&mut self, file: &str, definition: &Definition) {
        let object = self.object;
        let spec = &self.object["spec"];
        let ObjectReference { kind, name, .. } = ObjectReference::to(object);
        self.gaps = list_field_gaps(object, SCHEMAS, file, self.finder.context.tree);
        if spec["suspend"] == true {
            self.gaps.push(UnitGap {
                problem: format!("suspends the {kind} `{name}`, so Flux does not fetch the change"),
                help: "resume it".to_owned(),
                ..unsupported_field(object, file, "spec.suspend", &spec["suspend"])
            });
        }
        let url = normalize_url(string_at(spec, "/url"));
        let mut add = |problem: String, help: &str, cause: Value, scope| {
            let file = file.to_owned();
            let help = help.to_owned();
            self.gaps.push(UnitGap { file, line: None, problem, help, cause, scope });
        };
        let subject = definition.describe();
        let location = json!([url, spec["ref"], spec["prefix"]]);
        let unrendered = GapScope::Unrendered(definition.targets.clone());
        match (&self.revision, self.finder.identify(object)) {
            (SourceRevision::Unavailable, Identity::Similar | Identity::Foreign) => add(
                format!("makes {subject} read `{url}`, which is not this repository"),
                "if it is, add it with `git remote add`",
                location,
                unrendered,
            ),
            (SourceRevision::Unavailable, _) => {
                let (key, value) = name_revision(object).unwrap_or_default();
                let problem =
                    format!("makes {subject} read the {key} `{value}`, which is not in this clone");
                add(problem, "fetch all branches and tags", location, unrendered);
            }
            _ if name == OWN_SOURCE || kind != GIT_REPOSITORY => add(
                format!(
                    "changes where the {kind} `{name}` points, and cpcap cannot see what is there"
                ),
                "make sure that it has the files of this revision",
                location,
                GapScope::Edit,
            ),
            _ => {}
        }
        let mut unread: Vec<Include> = list_includes(object).collect();
        unread.retain(|include| self.find_included(include).is_none());
        for include in unread {
            let Include { repository, from, to } = include;
            let overlaps = |target: &String| is_within(&to, target) || is_within(target, &to);
            if definition.targets.iter().any(overlaps) {
                let other = self.finder.find(&repository).map(|other| &other.object["spec"]);
                self.gaps.push(UnitGap {
                    file: file.to_owned(),
                    line: None,
                    problem: format!(
                        "includes `{to}` from the GitRepository `{}`, which was not read",
                        repository.name
                    ),
                    help: "render the objects and use `cpcap check --rendered OLD NEW`".to_owned(),
                    cause: json!([from, to, other.map(|spec| [&spec["url"], &spec["ref"]])]),
                    scope: GapScope::Unrendered(Vec::new()),
                });
            }
        }
    }

    /// Returns the `spec` of an included source, if it has the same files and includes nothing.
    fn find_included(&self, include: &Include) -> Option<&'c Value> {
        let spec = match self.finder.find(&include.repository) {
            Some(other) if self.finder.is_current(&other.object) => &other.object["spec"],
            None if include.repository.name == OWN_SOURCE => &Value::Null,
            _ => return None,
        };
        let is_current = matches!(self.revision, SourceRevision::Current);
        (is_current && list_at(spec, "/include").is_empty()).then_some(spec)
    }

    pub(crate) fn open<'s>(&'s self, context: &UnitContext<'s>) -> Artifact<'s> {
        let tree = context.tree_at(&self.revision);
        let mut artifact = Artifact::new(tree, &self.object["spec"]);
        for include in list_includes(self.object) {
            if let Some(spec) = self.find_included(&include) {
                artifact.include(&Artifact::new(tree, spec), &include.from, &include.to);
            }
        }
        artifact
    }
}

/// Returns the gap for a path that still has a placeholder.
pub(super) fn find_unknown_path(path: &str, definition: &Definition) -> Option<UnitGap> {
    path.contains("${").then(|| UnitGap {
        file: definition.file.clone(),
        line: None,
        problem: format!(
            "has {}, whose path depends on an unknown variable",
            definition.describe()
        ),
        help: "set it in the landscape's `variables`".to_owned(),
        cause: path.into(),
        scope: GapScope::Unrendered(vec![definition.file.clone()]),
    })
}
