resources: [../export.yaml]
patches:
- path: patch.yaml
