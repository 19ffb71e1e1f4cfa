resources: [../base, settings.yaml]
components:
- ../surge
patches:
- path: version.yaml
- target:
    kind: Shoot
    name: retired
  patch: |
    - op: replace
      path: /spec/provider/workers/0/maximum
      value: 9
replacements:
- source: {kind: ConfigMap, name: settings, fieldPath: data.purpose}
  targets:
  - select:
      name: web
    fieldPaths: [spec.purpose]
