//! Translates the sync policy of an Application, and the annotations of its objects, into a unit.

use cpcap_base::deployment::{ApplyMode, OwnedObjectKey};
use cpcap_base::source::units::{ApplyUnit, UnitId, UnitMember};
use serde_json::{Value, json};

use crate::landscapes::deployers::argo::application::{Application, RESOURCES_FINALIZER};
use crate::landscapes::deployers::argo::ignored_fields::IgnoredFields;
use crate::landscapes::deployers::argo::unknown::Unknown;
use crate::landscapes::deployers::definition::Definition;
use crate::landscapes::deployers::unit::{GapScope, UnitGap, UnitPolicy};
use crate::landscapes::files::content::{string_at, strings_in};

const SYNC_OPTIONS: &str = "argocd.argoproj.io/sync-options";
const SYNC_WAVE: &str = "argocd.argoproj.io/sync-wave";
const HOOK_ANNOTATIONS: [&str; 2] = ["argocd.argoproj.io/hook", "helm.sh/hook"];

/// The sync options that are modeled, or that do not change what the API server stores.
const KNOWN_OPTIONS: [&str; 12] = [
    "ApplyOutOfSyncOnly",
    "ClientSideApplyMigration",
    "CreateNamespace",
    "Delete",
    "FailOnSharedResource",
    "Prune",
    "PruneLast",
    "PrunePropagationPolicy",
    "RespectIgnoreDifferences",
    "ServerSideApply",
    "SkipDryRunOnMissingResource",
    "Validate",
];

pub(super) struct SyncPolicy {
    application: Value,
    file: String,
    has_several_sources: bool,
}

impl SyncPolicy {
    pub(crate) fn new(application: &Application, owner: &Definition) -> Self {
        let has_objects = |source: &&Value| source["path"].is_string();
        Self {
            application: application.object.clone(),
            file: owner.file.clone(),
            has_several_sources: application.sources().iter().filter(has_objects).count() > 1,
        }
    }

    pub(crate) fn describe_unit(&self) -> ApplyUnit {
        let metadata = &self.application["metadata"];
        let options = self.options();
        let finalizers = strings_in(&metadata["finalizers"]);
        let is_cascading = |name: &&str| name.split('/').next() == Some(RESOURCES_FINALIZER);
        ApplyUnit {
            id: UnitId {
                kind: "Application",
                namespace: string_at(metadata, "/namespace").to_owned(),
                name: string_at(metadata, "/name").to_owned(),
            },
            generator: None,
            generator_keeps_units: false,
            destination: None,
            definition: None,
            mode: find_mode(&options).unwrap_or(ApplyMode::Client),
            after: Vec::new(),
            is_suspended: false,
            prunes: self.is_automated("prune") && !options.contains(&"Prune=false"),
            deletes_on_removal: finalizers.iter().any(is_cascading)
                && !options.contains(&"Delete=false"),
            heals_drift: self.is_automated("selfHeal"),
            members: Vec::new(),
            neighbors: Vec::new(),
        }
    }

    fn options(&self) -> Vec<&str> {
        strings_in(&self.application["spec"]["syncPolicy"]["syncOptions"])
    }

    fn is_automated(&self, feature: &str) -> bool {
        let automated = &self.application["spec"]["syncPolicy"]["automated"];
        automated["enabled"] != false && automated[feature] == true
    }

    /// Returns why it is unknown how an object is applied.
    fn find_unknown(&self, key: &OwnedObjectKey, object: &Value) -> Option<Unknown> {
        let is_unknown = |option: &&str| {
            let (name, value) = option.split_once('=').unwrap_or((option, ""));
            !KNOWN_OPTIONS.contains(&name) && value != "false"
        };
        let mut options = list_options(object).into_iter().chain(self.options());
        if let Some(option) = options.find(is_unknown) {
            return Some(Unknown::SyncOption(option.to_owned()));
        }
        if let Some(name) =
            HOOK_ANNOTATIONS.into_iter().find(|name| !annotation(object, name).is_empty())
        {
            return Some(Unknown::Hook(name));
        }
        let unknown = IgnoredFields::read(&self.application, key).unknown?;
        self.keeps_ignored_fields().then_some(unknown)
    }

    fn keeps_ignored_fields(&self) -> bool {
        self.options().contains(&"RespectIgnoreDifferences=true")
    }
}

impl UnitPolicy for SyncPolicy {
    fn describe_member(&self, object: &Value, member: &mut UnitMember) {
        let options = list_options(object);
        member.mode = find_mode(&options);
        member.wave = annotation(object, SYNC_WAVE).parse().unwrap_or_default();
        member.is_pruned = !options.contains(&"Prune=false");
        member.outlives_unit = options.contains(&"Delete=false");
        member.is_synced_alone = self.options().contains(&"ApplyOutOfSyncOnly=true");
        let ignored = IgnoredFields::read(&self.application, &member.key);
        if !self.keeps_ignored_fields() {
            member.unwatched_fields = ignored.pointers;
        } else if ignored.unknown.is_none() {
            member.kept_fields = ignored.list_kept();
        }
    }

    fn find_member_gap(&self, object: &Value, key: &OwnedObjectKey) -> Option<UnitGap> {
        let unknown = self.find_unknown(key, object)?;
        Some(UnitGap {
            file: self.file.clone(),
            line: None,
            problem: format!(
                "deploys {} `{}` with the Argo CD Application `{}`, which {unknown}",
                key.kind,
                key.name,
                string_at(&self.application, "/metadata/name")
            ),
            help: unknown.help().to_owned(),
            cause: json!([unknown.to_string(), key.kind, key.name]),
            scope: GapScope::Member(key.clone()),
        })
    }

    fn prunes_everything(&self) -> bool {
        self.is_automated("allowEmpty") || self.has_several_sources
    }

    /// Within one source, a second definition is a mistake that `check/duplicate-object` reports.
    fn keeps_last_duplicate(&self) -> bool {
        self.has_several_sources
    }
}

fn annotation<'o>(object: &'o Value, name: &str) -> &'o str {
    let value = &object["metadata"]["annotations"][name];
    value.as_str().unwrap_or_default()
}

fn list_options(object: &Value) -> Vec<&str> {
    let options = annotation(object, SYNC_OPTIONS).split(',').map(str::trim);
    options.filter(|option| !option.is_empty()).collect()
}

fn find_mode(options: &[&str]) -> Option<ApplyMode> {
    options.iter().find_map(|option| match *option {
        "ServerSideApply=true" => Some(ApplyMode::ServerForce),
        "ServerSideApply=false" => Some(ApplyMode::Client),
        _ => None,
    })
}
