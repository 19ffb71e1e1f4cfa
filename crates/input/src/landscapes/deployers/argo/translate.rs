//! Translates each Application into a deployment unit.

use cpcap_base::source::units::{Destination, UnitId};
use serde_json::{Value, json};

use crate::landscapes::deployers::argo::application::Application;
use crate::landscapes::deployers::argo::defects::Defect;
use crate::landscapes::deployers::argo::directory::DirectoryFiles;
use crate::landscapes::deployers::argo::schema::{API_VERSION, SCHEMAS};
use crate::landscapes::deployers::argo::source::{ApplicationSource, SourceType};
use crate::landscapes::deployers::argo::sync::SyncPolicy;
use crate::landscapes::deployers::argo::unknown::Unknown;
use crate::landscapes::deployers::argo::{APPLICATION_SET, defects, definition, helm, kustomize};
use crate::landscapes::deployers::decoding::{ProblemKind, decode};
use crate::landscapes::deployers::definition::Definition;
use crate::landscapes::deployers::field_gaps::describe_problems;
use crate::landscapes::deployers::interface::UnitContext;
use crate::landscapes::deployers::unit::{
    DeploymentUnit, GapScope, PartContent, SourceRevision, UnitGap, UnitPart,
};
use crate::landscapes::files::content::string_at;

struct UnitBuilder<'b> {
    application: &'b Application,
    /// The Application itself, or its ApplicationSet.
    owner: &'b Definition,
    context: &'b UnitContext<'b>,
    unit: DeploymentUnit,
    defects: Vec<Defect>,
    has_unrendered_source: bool,
}

/// Returns `None` if no source of the Application may lead to Gardener objects.
pub(super) fn translate(
    application: &Application,
    owner: &Definition,
    context: &UnitContext<'_>,
) -> Option<DeploymentUnit> {
    let policy = SyncPolicy::new(application, owner);
    let mut builder = UnitBuilder {
        application,
        owner,
        context,
        unit: DeploymentUnit::new(policy.describe_unit(), policy),
        defects: Vec::new(),
        has_unrendered_source: false,
    };
    let mut is_relevant = owner.is_malformed;
    for spec in application.sources() {
        let mut deployed = Definition::new(owner.kind, &owner.file, application.name());
        definition::add_source(&mut deployed, application, spec, &context.source);
        let is_unplaced = application.unknown.is_some()
            && string_at(spec, "/path").starts_with("{{")
            && owner.settings.as_array().is_some_and(|settings| settings.len() == 1);
        if is_unplaced {
            deployed.targets.clone_from(&owner.targets);
        }
        if deployed.targets.iter().any(|path| (context.is_needed)(path))
            || (context.is_relevant)(&deployed)
        {
            is_relevant = true;
            let mut source = ApplicationSource::new(application, spec);
            if let Err(unknown) = builder.add_source(&mut source) {
                builder.add_unrendered(&source, &deployed, &unknown);
            }
        }
    }
    is_relevant.then(|| builder.finish())
}

impl UnitBuilder<'_> {
    fn add_source(&mut self, source: &mut ApplicationSource<'_>) -> Result<(), Unknown> {
        let context = self.context;
        let chart = string_at(&source.spec, "/chart");
        self.application.unknown.clone().map_or(Ok(()), Err)?;
        if !chart.is_empty() {
            return Err(Unknown::RemoteChart(chart.to_owned()));
        }
        let revision = source.location().open(&context.source)?;
        let tree = context.tree_at(&revision);
        if !source.path.iter().any(|path| tree.has_files_in(path)) {
            return Err(Unknown::Invalid("has a path that is not in the repository"));
        }
        source.read_overrides(tree);
        self.defects.extend(defects::check_source(source, &revision, &context.source));
        let contents = match source.find_type(tree) {
            SourceType::Plugin => return Err(Unknown::Plugin),
            SourceType::Helm => {
                let mut job = helm::build_job(source, tree, &context.source)?;
                self.unit.definitions.append(&mut job.definitions);
                // Applications that share their values files are still different releases.
                job.entry_file.clone_from(&self.owner.file);
                vec![PartContent::Job(Box::new(job))]
            }
            SourceType::Kustomize => {
                let job = kustomize::build_job(source, tree, context.options);
                vec![PartContent::Job(Box::new(job))]
            }
            SourceType::Directory => {
                let mut files = DirectoryFiles::select(source, tree, context);
                if let Some(file) = files.jsonnet_file {
                    let scope = GapScope::Unrendered(vec![file.clone()]);
                    self.add_gap(&Unknown::Jsonnet(file), &source.spec, scope);
                }
                self.unit.undeployed.append(&mut files.undeployed);
                self.defects.append(&mut files.defects);
                files.contents
            }
        };
        if matches!(revision, SourceRevision::Current) {
            self.unit.definitions.append(&mut source.override_files);
        }
        let parts =
            contents.into_iter().map(|content| UnitPart { revision: revision.clone(), content });
        self.unit.parts.extend(parts);
        self.decode_source(source);
        Ok(())
    }

    /// Only a source that is rendered needs to be modeled. Its directory can override its fields.
    fn decode_source(&mut self, source: &ApplicationSource<'_>) {
        let object = json!({
            "apiVersion": API_VERSION,
            "kind": "Application",
            "metadata": self.application.object["metadata"],
            "spec": {"source": source.spec},
        });
        let mut problems = decode(&object, SCHEMAS);
        problems.retain(|problem| problem.is_within("spec.source"));
        let tree = self.context.source.tree;
        self.unit.gaps.extend(describe_problems(&problems, &object, &self.owner.file, tree));
    }

    /// `deployed` has what this source deploys.
    fn add_unrendered(
        &mut self,
        source: &ApplicationSource<'_>,
        deployed: &Definition,
        why: &Unknown,
    ) {
        let tree = self.context.source.tree;
        let is_unmodified = deployed.overrides.is_null()
            && !deployed.targets.is_empty()
            && !matches!(why, Unknown::Field(_) | Unknown::MissingRevision(_))
            && matches!(source.find_type(tree), SourceType::Directory | SourceType::Kustomize);
        let mut paths = source.list_helm_files();
        for path in &mut paths {
            // All candidates are in the directory before a wildcard or an expression.
            if let Some(end) = path.find(['*', '{']) {
                path.truncate(path[..end].rfind('/').unwrap_or_default());
            }
        }
        paths.retain(|path| !path.is_empty());
        if !matches!(why, Unknown::OtherRepository(_)) {
            paths.extend_from_slice(&deployed.targets);
        }
        let scope = if !is_unmodified {
            GapScope::Unrendered(paths)
        } else if why.may_stop_sync() {
            GapScope::Stopped(paths)
        } else {
            GapScope::Cause
        };
        self.has_unrendered_source = true;
        self.add_gap(why, &self.application.settings(), scope);
    }

    fn add_gap(&mut self, unknown: &Unknown, cause: &Value, scope: GapScope) {
        let owner = self.owner.describe();
        let (file, line, problem) = match unknown {
            Unknown::ParameterSyntax(file, error) => {
                (file, Some(error.line), format!("has {error}; {owner} was not rendered"))
            }
            _ => (&self.owner.file, None, format!("was not rendered: {owner} {unknown}")),
        };
        self.unit.gaps.push(UnitGap {
            file: file.clone(),
            line,
            problem,
            help: unknown.help().to_owned(),
            cause: json!([unknown.to_string(), cause]),
            scope,
        });
    }

    fn finish(self) -> DeploymentUnit {
        let application = self.application;
        let file = &self.owner.file;
        let mut unit = self.unit;
        let destination = application.destination();
        unit.landscape = destination.map(str::to_owned);
        unit.apply.destination = destination.map(|name| Destination {
            name: name.to_owned(),
            is_address: string_at(&application.object, "/spec/destination/name").is_empty(),
            file: file.clone(),
        });
        let application_defects =
            defects::check_application(application, self.owner.kind == APPLICATION_SET);
        for defect in application_defects.into_iter().chain(self.defects) {
            unit.gaps.push(defect.into_gap(application, self.owner));
        }
        if !unit.parts.is_empty() {
            unit.definitions.extend_from_slice(&application.parameter_files);
        }
        unit.apply.generator = (self.owner.kind == APPLICATION_SET).then(|| UnitId {
            kind: APPLICATION_SET.name,
            namespace: unit.apply.id.namespace.clone(),
            name: self.owner.name.clone(),
        });
        // Names that were not evaluated repeat, but each unit needs an identity.
        if application.repetition > 0 {
            unit.apply.id.name += &format!("#{}", application.repetition);
        }
        // The objects of an Application that was not rendered must not seem to be deleted.
        unit.apply.prunes &= !self.has_unrendered_source;
        let mut problems = decode(&application.object, SCHEMAS);
        problems.retain(|problem| {
            matches!(problem.kind, ProblemKind::Unmodeled)
                && !problem.is_within("spec.source")
                && !problem.is_within("spec.sources")
        });
        let tree = self.context.source.tree;
        unit.gaps.extend(describe_problems(&problems, &application.object, file, tree));
        unit.gaps.push(UnitGap {
            file: file.clone(), line: None,
            problem: format!(
                "changes the destination of the Argo CD Application `{}`, which may now deploy to another garden",
                application.name()
            ),
            help: "make sure that it is the same garden".to_owned(),
            cause: json!(["destination", destination]),
            scope: GapScope::Edit,
        });
        unit
    }
}
