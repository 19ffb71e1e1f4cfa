//! The types of Argo CD's objects. A field that is not `Unmodeled` is either translated, or cannot
//! affect a Gardener object.

use crate::landscapes::deployers::schema::FieldType::{
    self, Any, Boolean, Integer, List, Map, Object, OneOf, Text, Unmodeled,
};
use crate::landscapes::deployers::schema::{
    Field, ObjectSchema, SECTION, SELECTOR, TEXT_MAP, TEXTS, fields,
};

pub(super) const API_VERSION: &str = "argoproj.io/v1alpha1";

pub(super) const SCHEMAS: &[ObjectSchema] = &[
    ObjectSchema {
        group: "argoproj.io",
        kinds: &["Application"],
        versions: &["v1alpha1"],
        fields: &[fields(&["spec"], APPLICATION), fields(&["operation"], SECTION)],
    },
    ObjectSchema {
        group: "argoproj.io",
        kinds: &["ApplicationSet"],
        versions: &["v1alpha1"],
        fields: &[fields(&["spec"], APPLICATION_SET)],
    },
];

const DIRECTORY: FieldType = Object(&[
    fields(&["recurse"], Boolean),
    fields(&["include", "exclude"], Text),
    fields(&["jsonnet"], SECTION),
    fields(&["disableExtensionFilter"], Unmodeled),
]);

const HELM: FieldType = Object(&[
    fields(&["releaseName", "namespace", "kubeVersion", "values"], Text),
    fields(&["valuesObject"], SECTION),
    fields(&["valueFiles", "apiVersions"], TEXTS),
    fields(&["ignoreMissingValueFiles", "skipSchemaValidation"], Boolean),
    fields(
        &["parameters"],
        List(&Object(&[fields(&["name", "value"], Text), fields(&["forceString"], Boolean)])),
    ),
    fields(&["fileParameters"], List(&Object(&[fields(&["name", "path"], Text)]))),
    // These do not change a Gardener object.
    fields(&["passCredentials", "skipCrds", "skipTests"], Boolean),
    fields(&["version"], Text),
]);

const PATCH: FieldType = Object(&[
    fields(&["patch", "path"], Text),
    fields(&["target"], SELECTOR),
    fields(&["options"], Map(&Boolean)),
]);

const KUSTOMIZE: FieldType = Object(&[
    fields(&["namePrefix", "nameSuffix", "namespace"], Text),
    fields(&["patches"], List(&PATCH)),
    fields(&["components"], TEXTS),
    fields(&["commonLabels", "commonAnnotations"], TEXT_MAP),
    fields(&["forceCommonLabels", "forceCommonAnnotations"], Boolean),
    fields(&["commonAnnotationsEnvsubst", "ignoreMissingComponents"], Unmodeled),
    fields(&["version", "kubeVersion", "apiVersions"], Unmodeled),
    // These do not change a Gardener object.
    fields(&["images"], TEXTS),
    fields(&["replicas"], List(&SECTION)),
    fields(&["labelWithoutSelector", "labelIncludeTemplates"], Boolean),
]);

const SOURCE: FieldType = Object(&[
    fields(&["repoURL"], Text).required(),
    fields(&["targetRevision", "path", "chart", "ref", "name"], Text),
    fields(&["directory"], DIRECTORY),
    fields(&["helm"], HELM),
    fields(&["kustomize"], KUSTOMIZE),
    fields(&["plugin", "tagPrefix"], Unmodeled),
]);

const IGNORED_DIFFERENCE: FieldType = Object(&[
    fields(&["kind"], Text).required(),
    fields(&["group", "name", "namespace"], Text),
    fields(&["jsonPointers", "jqPathExpressions", "managedFieldsManagers"], TEXTS),
]);

const SYNC_POLICY: FieldType = Object(&[
    fields(&["syncOptions"], TEXTS),
    fields(
        &["automated"],
        Object(&[fields(&["enabled", "prune", "selfHeal", "allowEmpty"], Boolean)]),
    ),
    // These do not change a Gardener object.
    fields(&["retry", "managedNamespaceMetadata"], SECTION),
]);

const APPLICATION: FieldType = Object(&[
    fields(&["source"], SOURCE),
    fields(&["sources"], List(&SOURCE)),
    fields(&["destination"], Object(&[fields(&["name", "server", "namespace"], Text)])).required(),
    fields(&["ignoreDifferences"], List(&IGNORED_DIFFERENCE)),
    fields(&["syncPolicy"], SYNC_POLICY),
    fields(&["sourceHydrator"], Unmodeled),
    // These do not change a Gardener object.
    fields(&["project"], Text),
    fields(&["info"], List(&SECTION)),
    fields(&["revisionHistoryLimit"], Integer),
]);

const GENERATOR_TEMPLATE: Field = fields(&["template"], Unmodeled);
const OTHER_GENERATORS: Field = fields(
    &[
        "clusters",
        "clusterDecisionResource",
        "merge",
        "plugin",
        "pullRequest",
        "scmProvider",
        "selector",
    ],
    Unmodeled,
);

const LIST_GENERATOR: FieldType = Object(&[
    fields(&["elements"], List(&Any)),
    fields(&["elementsYaml"], Text),
    GENERATOR_TEMPLATE,
]);

const GIT_GENERATOR: FieldType = Object(&[
    fields(&["repoURL", "revision", "pathParamPrefix"], Text),
    fields(&["values"], TEXT_MAP),
    fields(&["requeueAfterSeconds"], Integer),
    fields(
        &["directories", "files"],
        List(&Object(&[fields(&["path"], Text).required(), fields(&["exclude"], Boolean)])),
    ),
    GENERATOR_TEMPLATE,
]);

const NESTED_GENERATOR: FieldType = Object(&[
    fields(&["list"], LIST_GENERATOR),
    fields(&["git"], GIT_GENERATOR),
    fields(&["matrix"], Any),
    OTHER_GENERATORS,
]);

pub(super) const GENERATOR: FieldType = Object(&[
    fields(&["list"], LIST_GENERATOR),
    fields(&["git"], GIT_GENERATOR),
    fields(
        &["matrix"],
        Object(&[fields(&["generators"], List(&NESTED_GENERATOR)), GENERATOR_TEMPLATE]),
    ),
    OTHER_GENERATORS,
]);

const TEMPLATE: FieldType = Object(&[
    fields(
        &["metadata"],
        Object(&[
            fields(&["name", "namespace"], Text),
            fields(&["labels", "annotations"], TEXT_MAP),
            fields(&["finalizers"], TEXTS),
        ]),
    ),
    fields(&["spec"], APPLICATION).required(),
]);

const SET_SYNC_POLICY: FieldType = Object(&[
    fields(&["preserveResourcesOnDeletion"], Boolean),
    fields(
        &["applicationsSync"],
        OneOf(&["sync", "create-only", "create-update", "create-delete"]),
    ),
]);

const APPLICATION_SET: FieldType = Object(&[
    fields(&["generators"], List(&GENERATOR)).required(),
    fields(&["template"], TEMPLATE).required(),
    fields(&["templatePatch"], Unmodeled),
    fields(&["goTemplate"], Boolean),
    fields(&["goTemplateOptions"], TEXTS),
    fields(&["syncPolicy"], SET_SYNC_POLICY),
    fields(
        &["ignoreApplicationDifferences"],
        List(&Object(&[
            fields(&["name"], Text),
            fields(&["jsonPointers", "jqPathExpressions"], TEXTS),
        ])),
    ),
    // These do not change a Gardener object.
    fields(&["applyNestedSelectors"], Boolean),
    fields(&["preservedFields", "strategy"], SECTION),
]);
