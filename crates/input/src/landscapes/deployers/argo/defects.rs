//! Finds the mistakes that keep Argo CD from syncing an Application whose objects can be rendered.

use cpcap_base::model::name::subdomain_faults;
use serde_json::json;

use crate::landscapes::deployers::argo::application::Application;
use crate::landscapes::deployers::argo::source::{ApplicationSource, is_zero, locate};
use crate::landscapes::deployers::definition::Definition;
use crate::landscapes::deployers::interface::SourceContext;
use crate::landscapes::deployers::unit::{GapScope, SourceRevision, UnitGap};
use crate::landscapes::files::content::{
    contains_gardener_objects, list_at, string_at, strings_in,
};
use crate::landscapes::files::outline::DocumentOutline;
use crate::repository::normalize_url;

pub(super) struct Defect {
    /// Completes "cannot sync, because".
    reason: String,
    help: &'static str,
    /// Whether a rule reports it too, with a position.
    has_rule: bool,
}

impl Defect {
    pub(crate) fn new(reason: String, help: &'static str) -> Self {
        Self { reason, help, has_rule: false }
    }

    pub(crate) fn into_gap(self, application: &Application, owner: &Definition) -> UnitGap {
        let subject = match application.name() {
            "" => "an Argo CD Application".to_owned(),
            name => format!("the Argo CD Application `{}`", name.escape_debug()),
        };
        UnitGap {
            file: owner.file.clone(),
            line: None,
            problem: format!("has {subject}, which cannot sync because {}", self.reason),
            help: self.help.to_owned(),
            cause: json!(["defect", self.reason]),
            scope: GapScope::Defect { has_rule: self.has_rule },
        }
    }
}

pub(super) fn check_application(application: &Application, is_generated: bool) -> Option<Defect> {
    let name = application.name();
    let has_placeholder =
        name.contains('$') || !is_generated && (name.is_empty() || name.contains("{{"));
    let destination = &application.object["spec"]["destination"];
    if application.unknown.is_some() {
        None
    } else if name.is_empty() && application.object["metadata"]["generateName"].is_null() {
        Some(Defect::new("it has no name".to_owned(), "set `metadata.name`"))
    } else if !has_placeholder && !subdomain_faults(name).is_empty() {
        Some(Defect::new(
            "its name is invalid".to_owned(),
            "use lowercase letters, digits, `-` and `.`",
        ))
    } else if !is_zero(&destination["name"]) && !is_zero(&destination["server"]) {
        Some(Defect::new(
            "its destination has both `name` and `server`".to_owned(),
            "remove one of them",
        ))
    } else {
        None
    }
}

/// `revision` is that of the source.
pub(super) fn check_source(
    source: &ApplicationSource<'_>,
    revision: &SourceRevision,
    context: &SourceContext<'_>,
) -> Option<Defect> {
    let spec = &source.spec;
    let mut types =
        ["helm", "kustomize", "directory"].into_iter().filter(|key| !is_zero(&spec[key]));
    if let Some((first, second)) = types.next().zip(types.next()) {
        return Some(Defect::new(
            format!("one source has both `{first}` and `{second}`"),
            "remove one of them",
        ));
    }
    let location = source.location();
    let parameters =
        list_at(spec, "/helm/fileParameters").iter().map(|parameter| string_at(parameter, "/path"));
    let other = strings_in(&spec["helm"]["valueFiles"])
        .into_iter()
        .chain(parameters)
        .filter_map(|file| source.resolve_file(file)?.source.map(locate))
        .filter(|other| normalize_url(other.url) == normalize_url(location.url))
        .find(|other| other.open(context).is_ok_and(|other| !is_same_revision(revision, &other)))?;
    let [chart, values] =
        [location.revision, other.revision].map(|name| if name.is_empty() { "HEAD" } else { name });
    let reason = format!(
        "it reads one repository at two revisions: the chart at `{chart}` and the values at `{values}`"
    );
    Some(Defect::new(reason, "use the same `targetRevision` for both"))
}

fn is_same_revision(left: &SourceRevision, right: &SourceRevision) -> bool {
    match (left, right) {
        (SourceRevision::Current, SourceRevision::Current) => true,
        (SourceRevision::Pinned(left), SourceRevision::Pinned(right)) => {
            left.changed_files(right).is_empty()
        }
        _ => false,
    }
}

/// Checks a file of a directory source. Argo CD skips YAML that does not look like a manifest.
pub(super) fn check_manifest(file: &str, text: &str) -> Option<Defect> {
    let documents = DocumentOutline::read_all(text, &|_| false);
    let is_object = |document: &DocumentOutline| {
        let metadata = &document.object["metadata"];
        document.object["kind"].is_string()
            && !(metadata["name"].is_null() && metadata["generateName"].is_null())
    };
    let invalid = documents.iter().find(|document| !is_object(document))?;
    let is_read = file.ends_with(".json")
        || documents[0].object["kind"].is_string()
        || ["apiVersion:", "kind:", "metadata:"].iter().all(|key| text.contains(key));
    let reason = if invalid.object.is_null() {
        format!("{file} is not valid YAML")
    } else {
        format!("{file} has a document without `kind` or `metadata.name`")
    };
    let help = "correct the file, or add it to `directory.exclude`";
    let document = invalid.span.and_then(|span| text.get(span.range())).unwrap_or(text);
    is_read.then(|| Defect { reason, help, has_rule: contains_gardener_objects(document) })
}
