# Settings of cpcap for the files at and below this directory. Flags win over them. `cpcap config` prints what holds and where it
# comes from; `cpcap schema config` prints a JSON Schema for editors. Remove a `#` to use a setting; the values are examples.

# Only these rules or groups; `cpcap rules` lists them.
#select: [all]

# Not these rules or groups. The more exact of `select` and `ignore` wins.
#ignore: [design/boolean-values]

# How bad findings are: error, warning or note.
#severity:
#  lifecycle/dropped-on-create: warning

# From which severity on a run fails.
#deny: error

# From which severity on findings are shown; those that fail a run always are.
#level: warning

# The Gardener version whose feature gates count, and gates that differ from its defaults.
#gardener-version: "1.150"
#feature-gates:
#  VersionClassificationLifecycle: true

# By whose rules `providerConfig`s are judged: own (those of the profile's type), off, or a type.
#provider-rules: own

# Files that are read but not judged, such as the CloudProfiles that NamespacedCloudProfiles add to. Relative to this file.
#with: [landscape/]

# What a search of directories leaves out: patterns as in .gitignore, relative to this file.
#exclude: [generated/, "*.tmpl.yaml"]

# Findings that are accepted until they go; `cpcap lint --write-baseline` writes them.
#baseline: .cpcap-baseline.json

# Other choices for some files; the later one wins.
#overrides:
#- paths: [legacy/]
#  ignore: [selection]
#  severity:
#    design: note
