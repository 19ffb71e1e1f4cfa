# cpcap configuration for this directory and its subdirectories. Flags take precedence.
# Uncomment a setting to use it; the values are examples. Paths are relative to this file.
# `cpcap config` shows the effective settings; `cpcap schema config` prints a JSON Schema.

# Rules or groups to enable. Run `cpcap rules` for a list.
#select: [all]

# Rules or groups to disable. If a rule is also selected, the more specific selector wins.
#ignore: [design/boolean-values]

# Severity overrides: error, warning or note.
#severity:
#  lifecycle/dropped-on-create: warning

# Minimum severity that fails the run.
#deny: error

# Minimum severity to show. Findings that fail the run are always shown.
#level: warning

# Gardener version to validate against, and overrides for its feature gates.
#gardener-version: "1.156"
#feature-gates:
#  VersionClassificationLifecycle: true

# Fields that your Gardener or its extensions have, but cpcap does not know.
#extra-fields:
#  Shoot: [spec.example]

# The cloud's lists of machine types, and what your capabilities' values are called in them.
#machine-catalog: [catalogs/azure.json.gz]
#catalog-capabilities:
#  firmware: {modern: gen2, classic: gen1}

# Provider validation for `providerConfig`: own (the profile's `spec.type`), off, or a type.
#provider-rules: own

# Manifests that are only used to resolve references, such as parent CloudProfiles.
#with: [landscape/]

# An export of the garden cluster, which may be git-ignored. Create it with
# kubectl get cloudprofiles,namespacedcloudprofiles,shoots -A -o yaml --show-managed-fields
#stored: live.yaml

# Paths to skip when searching directories, in .gitignore syntax.
#exclude: [generated/, "*.tmpl.yaml"]

# Existing findings to suppress. Create the file with `cpcap lint --write-baseline`.
#baseline: .cpcap-baseline.json

# Rule settings for specific paths. Later entries take precedence.
#overrides:
#- paths: [legacy/]
#  ignore: [selection]
#  severity:
#    design: note

# How manifests are applied: client, server, server-force, flux or replace.
#apply-mode: client

# Gardener installations and their sources. References resolve within one landscape.
#landscapes:
#- name: live
#  sources:
#  - helm: {chart: chart, values: [live/values.yaml]}
#  - kustomize: overlays/live
#  - flux: clusters/live
#  - path: live/projects
