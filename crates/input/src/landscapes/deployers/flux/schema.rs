//! The types of Flux's objects. A field that is not `Unmodeled` is either translated, or cannot
//! affect a Gardener object.

use crate::landscapes::deployers::schema::FieldType::{
    self, Any, Boolean, Duration, Integer, List, Object, OneOf, Text, Unmodeled,
};
use crate::landscapes::deployers::schema::{
    Field, ObjectSchema, SECTION, SELECTOR, TEXT_MAP, TEXTS, fields,
};

const SOURCE_GROUP: &str = "source.toolkit.fluxcd.io";
const V1_VERSIONS: &[&str] = &["v1", "v1beta2", "v1beta1"];
const V1: &[&str] = &["v1"];
const SINCE_V1BETA2: &[&str] = &["v1", "v1beta2"];
const BEFORE_V1: &[&str] = &["v1beta2", "v1beta1"];
const V2: &[&str] = &["v2"];
const SINCE_V2BETA2: &[&str] = &["v2", "v2beta2"];
const BEFORE_V2: &[&str] = &["v2beta2", "v2beta1"];

pub(super) const SCHEMAS: &[ObjectSchema] = &[
    ObjectSchema {
        group: "kustomize.toolkit.fluxcd.io",
        kinds: &["Kustomization"],
        versions: V1_VERSIONS,
        fields: &[fields(&["spec"], KUSTOMIZATION)],
    },
    ObjectSchema {
        group: "helm.toolkit.fluxcd.io",
        kinds: &["HelmRelease"],
        versions: &["v2", "v2beta2", "v2beta1"],
        fields: &[fields(&["spec"], HELM_RELEASE)],
    },
    ObjectSchema {
        group: SOURCE_GROUP,
        kinds: &["HelmChart"],
        versions: V1_VERSIONS,
        fields: &[fields(&["spec"], HELM_CHART)],
    },
    ObjectSchema {
        group: SOURCE_GROUP,
        kinds: &["GitRepository"],
        versions: V1_VERSIONS,
        fields: &[fields(&["spec"], GIT_REPOSITORY)],
    },
    ObjectSchema {
        group: SOURCE_GROUP,
        kinds: &["OCIRepository", "Bucket", "ExternalArtifact"],
        versions: V1_VERSIONS,
        fields: &[fields(&["spec"], PUBLISHED_SOURCE)],
    },
];

const NAME: Field = fields(&["name"], Text).required();
const REFERENCE_SCOPE: Field = fields(&["apiVersion", "namespace"], Text);
const VALUE_OBJECT_KIND: Field = fields(&["kind"], OneOf(&["ConfigMap", "Secret"])).required();
const RECONCILE_STRATEGY: Field =
    fields(&["reconcileStrategy"], OneOf(&["ChartVersion", "Revision"]));
/// Stands for the patches of a FluxInstance that could not be applied to its objects.
const INSTANCE_PATCHES: Field = fields(&["kustomize"], Unmodeled);

const COMMON_METADATA: FieldType = Object(&[fields(&["labels", "annotations"], TEXT_MAP)]);
const DEPENDENCIES: FieldType =
    List(&Object(&[NAME, fields(&["namespace"], Text), fields(&["readyExpr"], Unmodeled)]));
const PATCHES: FieldType =
    List(&Object(&[fields(&["patch"], Text).required(), fields(&["target"], SELECTOR)]));
const JSON_PATCHES: FieldType = List(&Object(&[
    fields(&["patch"], List(&SECTION)).required(),
    fields(&["target"], SELECTOR).required(),
]));
const IMAGES: FieldType = List(&Object(&[NAME, fields(&["newName", "newTag", "digest"], Text)]));
const IGNORE_RULES: FieldType =
    List(&Object(&[fields(&["paths"], TEXTS).required(), fields(&["target"], SELECTOR)]));

const KUSTOMIZATION_SOURCE: FieldType = Object(&[
    fields(&["kind"], OneOf(&["GitRepository", "OCIRepository", "Bucket", "ExternalArtifact"]))
        .required(),
    NAME,
    REFERENCE_SCOPE,
]);

const POST_BUILD: FieldType = Object(&[
    fields(&["substitute"], TEXT_MAP),
    fields(&["substituteStrategy"], OneOf(&["WithVariables", "Always"])).only_in(V1),
    fields(
        &["substituteFrom"],
        List(&Object(&[
            VALUE_OBJECT_KIND,
            NAME,
            fields(&["optional"], Boolean).only_in(SINCE_V1BETA2),
        ])),
    ),
]);

const DECRYPTION: FieldType = Object(&[
    fields(&["provider"], OneOf(&["sops"])).required(),
    fields(&["secretRef"], SECTION),
    fields(&["serviceAccountName"], Text).only_in(V1),
]);

const KUSTOMIZATION: FieldType = Object(&[
    fields(&["sourceRef"], KUSTOMIZATION_SOURCE).required(),
    fields(&["path", "targetNamespace"], Text),
    fields(&["namePrefix", "nameSuffix"], Text).only_in(V1),
    fields(&["components"], TEXTS).only_in(SINCE_V1BETA2),
    fields(&["ignoreMissingComponents"], Boolean).only_in(V1),
    fields(&["patches"], PATCHES),
    fields(&["patchesJson6902"], JSON_PATCHES).only_in(BEFORE_V1),
    fields(&["patchesStrategicMerge"], List(&Any)).only_in(BEFORE_V1),
    fields(&["commonMetadata"], COMMON_METADATA).only_in(SINCE_V1BETA2),
    fields(&["postBuild"], POST_BUILD),
    fields(&["prune", "suspend"], Boolean),
    fields(&["deletionPolicy"], OneOf(&["MirrorPrune", "Delete", "WaitForTermination", "Orphan"]))
        .only_in(V1),
    fields(&["decryption"], DECRYPTION),
    fields(&["kubeConfig"], SECTION),
    fields(&["dependsOn"], DEPENDENCIES),
    fields(&["ignore"], IGNORE_RULES).only_in(V1),
    INSTANCE_PATCHES,
    // These do not change a Gardener object.
    fields(&["images"], IMAGES),
    fields(&["buildMetadata"], TEXTS).only_in(V1),
    fields(&["force"], Boolean),
    fields(&["wait"], Boolean).only_in(SINCE_V1BETA2),
    fields(&["serviceAccountName"], Text),
    fields(&["validation"], Text).only_in(BEFORE_V1),
    fields(&["interval", "retryInterval", "timeout"], Duration),
    fields(&["healthChecks"], List(&SECTION)),
    fields(&["healthCheckExprs"], List(&SECTION)).only_in(V1),
]);

const CHART_SOURCE: FieldType = Object(&[
    fields(&["kind"], OneOf(&["GitRepository", "HelmRepository", "Bucket"])).required(),
    NAME,
    REFERENCE_SCOPE,
]);

const CHART_TEMPLATE: FieldType = Object(&[
    fields(&["chart"], Text).required(),
    fields(&["sourceRef"], CHART_SOURCE).required(),
    fields(&["version"], Text),
    RECONCILE_STRATEGY,
    fields(&["valuesFiles"], TEXTS),
    fields(&["valuesFile"], Unmodeled).only_in(BEFORE_V2),
    fields(&["ignoreMissingValuesFiles"], Boolean).only_in(SINCE_V2BETA2),
    fields(&["interval"], Duration),
    fields(&["verify"], SECTION),
]);

const CHART_REFERENCE: FieldType = Object(&[
    fields(&["kind"], OneOf(&["HelmChart", "OCIRepository", "ExternalArtifact"])).required(),
    NAME,
    REFERENCE_SCOPE,
]);

const VALUES_REFERENCE: FieldType = Object(&[
    VALUE_OBJECT_KIND,
    NAME,
    fields(&["valuesKey", "targetPath"], Text),
    fields(&["optional"], Boolean),
    fields(&["literal"], Boolean).only_in(V2),
]);

const POST_RENDERER: FieldType = Object(&[
    fields(&["patches"], PATCHES),
    fields(&["patchesJson6902"], JSON_PATCHES).only_in(BEFORE_V2),
    fields(&["patchesStrategicMerge"], List(&Any)).only_in(BEFORE_V2),
    fields(&["images"], IMAGES),
]);

const DRIFT_DETECTION: FieldType = Object(&[
    fields(&["mode"], OneOf(&["enabled", "warn", "disabled"])),
    fields(&["ignore"], IGNORE_RULES),
]);

const INSTALL: FieldType = Object(&[
    fields(&["disableSchemaValidation"], Boolean).only_in(V2),
    // These do not change a Gardener object.
    fields(&["createNamespace", "replace", "skipCRDs", "disableHooks"], Boolean),
    fields(&["disableWait", "disableWaitForJobs", "disableOpenAPIValidation"], Boolean),
    fields(&["disableTakeOwnership", "serverSideApply"], Boolean).only_in(V2),
    fields(&["crds"], Text),
    fields(&["timeout"], Duration),
    fields(&["remediation"], SECTION),
    fields(&["strategy"], SECTION).only_in(V2),
]);

const UPGRADE: FieldType = Object(&[
    fields(&["force", "preserveValues"], Boolean),
    fields(&["disableSchemaValidation"], Boolean).only_in(V2),
    // These do not change a Gardener object.
    fields(&["cleanupOnFail", "disableHooks"], Boolean),
    fields(&["disableWait", "disableWaitForJobs", "disableOpenAPIValidation"], Boolean),
    fields(&["disableTakeOwnership"], Boolean).only_in(V2),
    fields(&["serverSideApply", "chartNameChangeStrategy"], Text).only_in(V2),
    fields(&["crds"], Text),
    fields(&["timeout"], Duration),
    fields(&["remediation"], SECTION),
    fields(&["strategy"], SECTION).only_in(V2),
]);

const HELM_RELEASE: FieldType = Object(&[
    fields(
        &["chart"],
        Object(&[
            fields(&["metadata"], COMMON_METADATA),
            fields(&["spec"], CHART_TEMPLATE).required(),
        ]),
    ),
    fields(&["chartRef"], CHART_REFERENCE),
    fields(&["releaseName", "targetNamespace", "storageNamespace"], Text),
    fields(&["values"], SECTION),
    fields(&["valuesFrom"], List(&VALUES_REFERENCE)),
    fields(&["postRenderers"], List(&Object(&[fields(&["kustomize"], POST_RENDERER)]))),
    fields(&["postRenderStrategy"], Unmodeled).only_in(V2),
    fields(&["commonMetadata"], COMMON_METADATA).only_in(V2),
    fields(&["suspend"], Boolean),
    fields(&["driftDetection"], DRIFT_DETECTION),
    fields(&["kubeConfig"], SECTION),
    fields(&["dependsOn"], DEPENDENCIES),
    fields(&["install"], INSTALL),
    fields(&["upgrade"], UPGRADE),
    // These do not change a Gardener object.
    fields(&["test", "rollback", "uninstall"], SECTION),
    fields(&["maxHistory"], Integer),
    fields(&["serviceAccountName"], Text),
    fields(&["persistentClient"], Boolean),
    fields(&["interval", "timeout"], Duration),
    fields(&["waitStrategy"], SECTION).only_in(V2),
    fields(&["healthCheckExprs"], List(&SECTION)).only_in(V2),
]);

const HELM_CHART: FieldType = Object(&[
    fields(&["chart"], Text).required(),
    fields(&["sourceRef"], CHART_SOURCE).required(),
    fields(&["version"], Text),
    RECONCILE_STRATEGY,
    fields(&["valuesFiles"], TEXTS),
    fields(&["valuesFile"], Unmodeled).only_in(BEFORE_V1),
    fields(&["ignoreMissingValuesFiles"], Boolean).only_in(SINCE_V1BETA2),
    fields(&["suspend"], Boolean),
    // These do not change a Gardener object.
    fields(&["interval"], Duration),
    fields(&["verify"], SECTION).only_in(SINCE_V1BETA2),
    fields(&["accessFrom"], SECTION).only_in(BEFORE_V1),
]);

const GIT_REFERENCE: FieldType = Object(&[
    fields(&["branch", "tag", "semver", "commit"], Text),
    fields(&["name"], Text).only_in(SINCE_V1BETA2),
]);

const GIT_INCLUDE: FieldType = Object(&[
    fields(&["repository"], Object(&[NAME])).required(),
    fields(&["fromPath", "toPath"], Text),
]);

const GIT_REPOSITORY: FieldType = Object(&[
    fields(&["url", "ignore"], Text),
    fields(&["ref"], GIT_REFERENCE),
    fields(&["include"], List(&GIT_INCLUDE)),
    fields(&["sparseCheckout"], TEXTS).only_in(V1),
    fields(&["recurseSubmodules", "suspend"], Boolean),
    INSTANCE_PATCHES,
    // These do not change a Gardener object.
    fields(&["interval", "timeout"], Duration),
    fields(&["verify", "secretRef"], SECTION),
    fields(&["proxySecretRef"], SECTION).only_in(V1),
    fields(&["provider", "serviceAccountName"], Text).only_in(V1),
    fields(&["accessFrom"], SECTION).only_in(BEFORE_V1),
    fields(&["gitImplementation"], Text).only_in(BEFORE_V1),
]);

/// A source that is assumed to be published from this repository.
const PUBLISHED_SOURCE: FieldType = Object(&[
    fields(&["url", "endpoint", "bucketName", "prefix", "region", "ignore"], Text),
    fields(&["ref", "layerSelector"], TEXT_MAP),
    fields(&["suspend"], Boolean),
    fields(&["sourceRef"], Unmodeled),
    INSTANCE_PATCHES,
    // These do not change a Gardener object.
    fields(&["interval", "timeout"], Duration),
    fields(&["insecure"], Boolean),
    fields(&["provider", "serviceAccountName"], Text),
    fields(&["verify", "accessFrom", "sts"], SECTION),
    fields(&["secretRef", "certSecretRef", "proxySecretRef"], SECTION),
]);
