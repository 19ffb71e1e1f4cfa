select: [capability, cloudprofile, schema, yaml, shoot/missing-profile, shoot/retired-profile-name]
ignore: [design/boolean-values]
severity:
  lifecycle/dropped-on-create: warning
deny: warning
level: warning
gardener-version: "1.150"
feature-gates:
  VersionClassificationLifecycle: true
provider-rules: own
with: [context/]
exclude: [generated/]
baseline: baseline.json
overrides:
- paths: [legacy/]
  ignore: [selection]
  severity:
    design: note
