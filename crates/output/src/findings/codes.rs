//! Describes the codes that `check` and `diff` report in place of a rule name.

pub struct CodeDescription {
    pub code: &'static str,
    pub title: &'static str,
    pub help: &'static str,
}

const fn row(code: &'static str, title: &'static str, help: &'static str) -> CodeDescription {
    CodeDescription { code, title, help }
}

/// Describes a code that is missing from the table, so that output is valid in any case.
const OTHER: CodeDescription = row(
    "",
    "A result of checking a change.",
    "The message says what was found. `cpcap check` prints the complete report.",
);

pub const CODES: &[CodeDescription] = &[
    row(
        "check/aborted",
        "The check could not run, so nothing was checked. The exit code is 2.",
        "The message has the cause, such as the error of Helm, Kustomize, git or kubectl. Correct it, and run the check again.",
    ),
    row(
        "check/changed-object",
        "An object that Shoots depend on is added or modified.",
        "Check that the change is intended for each of those Shoots.",
    ),
    row(
        "check/deleted-in-use",
        "An object is deleted while it is in use.",
        "Change the Shoots and NamespacedCloudProfiles that use it first. For a profile, `cpcap uses` lists them.",
    ),
    row(
        "check/denied",
        "A change matches `--deny-impact`.",
        "Revert the change, or remove its kind from `--deny-impact`.",
    ),
    row(
        "check/dry-run-accepted",
        "The API server returns a warning for an object, or accepts one that cpcap expected it to reject.",
        "The server's answer counts, unless the error depends on another object of the change.",
    ),
    row(
        "check/dry-run-rejected",
        "The API server rejects the object in a dry run.",
        "The message quotes the server's reason.",
    ),
    row(
        "check/duplicate-object",
        "An object is defined more than once.",
        "Rename or remove one of the definitions. Otherwise the last one to be applied overwrites the others.",
    ),
    row(
        "check/hazard",
        "An edit that the API server accepts can lock users out of a Shoot, or stop its workloads.",
        "Check that the effect is intended. `check.protect` makes most such risks need approval.",
    ),
    row(
        "check/ineffective-setting",
        "An entry in .cpcap.yaml or in a machine catalog does not match what it is meant for.",
        "Correct or remove the entry. Until then, it protects and accepts nothing.",
    ),
    row(
        "check/no-dry-run",
        "A dry run cannot confirm a changed object.",
        "The simulation decides. The message says why the object was not sent, or which other change it depends on.",
    ),
    row(
        "check/nodes",
        "The change adds, removes or updates nodes.",
        "Check that the effect and its timing are intended.",
    ),
    row(
        "check/not-applied",
        "The deployer does not apply an edit, or does not delete a removed object.",
        "Resume the deployer's object, or change its settings for updates and pruning.",
    ),
    row(
        "check/other-landscape",
        "The change also touches a landscape that `--landscape` leaves out.",
        "Run the check once for each landscape, or once without `--landscape`.",
    ),
    row(
        "check/policy-changed",
        "The change modifies the check itself.",
        "Review the edit to the settings, baseline, suppressions or exports, because it applies to this change too.",
    ),
    row(
        "check/release",
        "A released version changes the flavor of some machine types, has none for them, or is installed before it is available. Or a version expires or is removed, and they run no later one.",
        "Check that this is intended. `cpcap match -m TYPE` shows the flavor that a machine type gets.",
    ),
    row(
        "check/renamed",
        "An object is compared with one of a different name.",
        "A name cannot be changed. Applying the manifest creates a new object.",
    ),
    row(
        "check/review",
        "The effect of a changed field is not analyzed. Only annotations have this code.",
        "Read the edit, which the report shows under \"Review by hand\".",
    ),
    row(
        "check/risk",
        "The change harms running Shoots.",
        "Run `cpcap explain risks` for how to avoid each risk. To accept an intended one, add it to `check.accept` in .cpcap.yaml.",
    ),
    row(
        "check/target-missing",
        "The clone lacks the target branch.",
        "Its newer commits are unknown, so a change that edits a Gardener object passes, but is not fully checked. Fetch the branch, or set `GIT_DEPTH` to 0 in GitLab.",
    ),
    row(
        "check/target-moved",
        "The target branch has newer commits.",
        "They were not checked together with this change. If both edit a Gardener object, the change passes, but is not fully checked. Merge or rebase to include them.",
    ),
    row(
        "check/unchanged-placeholder",
        "A changed object has placeholders that the change does not depend on.",
        "To check them too, give them values in the `variables` of a landscape in .cpcap.yaml.",
    ),
    row(
        "check/unchecked-promotion",
        "A version becomes supported, and the previous stage is not in the input.",
        "Check all landscapes of `check.promotion-order` together.",
    ),
    row(
        "check/unit-changed",
        "A change to the deployer's objects can delete or update objects whose manifests stay.",
        "Turn off pruning and deletion before a rename or move. Before resuming, compare the manifests with the live objects.",
    ),
    row(
        "check/unknown",
        "The result of the change cannot be determined.",
        "Supply the profiles, Shoots or values that the message names.",
    ),
    row(
        "check/wrapper-changed",
        "A field changes in an object that contains a Gardener manifest, such as a ManagedCloudProfile.",
        "Review by hand what the controller of that object does with the field.",
    ),
    row(
        "input/dependency-build",
        "After this edit, `helm dependency build` fails, or Helm lacks a dependency that cpcap rendered.",
        "Run `helm dependency build` and `helm template` in a fresh clone, and correct the chart.",
    ),
    row(
        "input/empty-landscape",
        "A landscape has no Gardener objects.",
        "Check its `sources` in .cpcap.yaml.",
    ),
    row(
        "input/export-differs",
        "A changed Shoot's export differs from the base, and does not show who wrote the values.",
        "Export the objects again with `--show-managed-fields`, or use `--live`.",
    ),
    row(
        "input/helm-hook",
        "A changed object is a Helm hook. An upgrade skips a hook, or deletes it and creates it again.",
        "Remove the `helm.sh/hook` annotation. Helm already applies profiles before Shoots.",
    ),
    row(
        "input/missing-namespace",
        "A Shoot manifest does not say which project it belongs to.",
        "Set `metadata.namespace`.",
    ),
    row(
        "input/no-shoots",
        "The input has no Shoots for a changed profile.",
        "Pass the live Shoots with `--stored` or `--live`.",
    ),
    row(
        "input/not-read",
        "A file was skipped.",
        "Make the file readable, or add it to `exclude` in .cpcap.yaml.",
    ),
    row(
        "input/not-rendered",
        "A chart, kustomization or template was not rendered.",
        "If the renderer fails, correct the marked line. Otherwise add the source to a landscape in .cpcap.yaml, or to `exclude` if it has no Gardener objects.",
    ),
    row(
        "input/outdated-export",
        "The export of the live objects is older than the base.",
        "Export the objects again, or use `--live`.",
    ),
    row(
        "input/partial-fleet",
        "The result depends on Shoots that were not read.",
        "Read the Shoots of all namespaces, or add `shoots` to `check.allow-missing` in .cpcap.yaml.",
    ),
    row(
        "input/placeholder",
        "The change adds a placeholder, or depends on one.",
        "Write the value, or give it one in the `variables` of a landscape in .cpcap.yaml.",
    ),
    row(
        "input/release-state",
        "A changed chart uses `lookup` or the state of its release, which only the cluster knows.",
        "Compare the report with the output of `helm upgrade --dry-run=server`.",
    ),
    row(
        "input/shoot-not-stored",
        "A changed Shoot is not among the live ones.",
        "Check its name and namespace, and that the export is complete.",
    ),
    row(
        "input/skipped-schema",
        "A values schema may refer to a URL or another file, so Helm was not allowed to enforce it.",
        "Run `helm template` yourself, or make the schema refer only to its own parts.",
    ),
    row(
        "input/submodule-differs",
        "A submodule is not at the commit that the repository records.",
        "Run `git submodule update --recursive`, or record the new commit with `git add`.",
    ),
    row(
        "input/undeployed-edit",
        "The change undoes an edit that the live Shoot does not have.",
        "Check that the earlier edit was not deployed, or export the objects again.",
    ),
    row(
        "input/unread-edit",
        "A changed file could not be read or parsed, so its effect is unknown.",
        "Correct the file, or add it to `exclude` in .cpcap.yaml.",
    ),
    row(
        "input/untraced-edit",
        "A changed file may be an input of a template that cpcap cannot evaluate.",
        "Use `cpcap check --rendered OLD NEW`, or add `templates` to `check.allow-missing` in .cpcap.yaml.",
    ),
    row(
        "input/unrendered-edit",
        "An edit does not change the rendered output.",
        "Render the chart with values that use the edited lines, so that they are checked.",
    ),
];

pub(super) fn describe_code(code: &str) -> &'static CodeDescription {
    CODES.iter().find(|row| row.code == code).unwrap_or(&OTHER)
}
