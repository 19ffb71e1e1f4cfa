//! The fields of Argo CD's objects that cpcap models, or that cannot affect a Gardener object.

pub(super) const APPLICATION: &[&str] = &[
    "source|sources|ignoreDifferences",
    "destination.name|server|namespace",
    "syncPolicy.syncOptions",
    "syncPolicy.automated.enabled|prune|selfHeal|allowEmpty",
    // These do not change a Gardener object.
    "project|info|revisionHistoryLimit",
    "syncPolicy.retry|managedNamespaceMetadata",
];

pub(super) const SOURCE: &[&str] = &[
    "source.repoURL|targetRevision|path|chart|ref|name",
    "source.directory.recurse|include|exclude|jsonnet",
    "source.helm.releaseName|namespace|kubeVersion|apiVersions|skipSchemaValidation",
    "source.helm.valueFiles|ignoreMissingValueFiles|values|valuesObject|fileParameters",
    "source.helm.parameters.name|value|forceString",
    "source.kustomize.namePrefix|nameSuffix|namespace|patches|components",
    "source.kustomize.commonLabels|commonAnnotations|forceCommonLabels|forceCommonAnnotations",
    // These do not change a Gardener object.
    "source.helm.passCredentials|skipCrds|skipTests|version",
    "source.kustomize.images|replicas|labelWithoutSelector|labelIncludeTemplates",
];

pub(super) const APPLICATION_SET: &[&str] = &[
    "generators|template|goTemplate|goTemplateOptions",
    "syncPolicy.preserveResourcesOnDeletion|applicationsSync",
    "ignoreApplicationDifferences.name|jsonPointers|jqPathExpressions",
    // These do not change a Gardener object.
    "applyNestedSelectors|preservedFields|strategy",
];

pub(super) const GENERATOR: &[&str] = &[
    "list.elements|elementsYaml",
    "git.repoURL|revision|pathParamPrefix|values|requeueAfterSeconds",
    "git.directories.path|exclude",
    "git.files.path|exclude",
    "matrix.generators",
];
