# Hooks for https://pre-commit.com. See docs/reference/ci.md.
- id: cpcap-lint
  name: cpcap lint
  description: Validate Gardener CloudProfiles, NamespacedCloudProfiles and Shoots.
  entry: cpcap lint --skip-unrelated
  language: rust
  files: '(\.(ya?ml|json|tpl|tmpl|template|envsubst|gotmpl|j2|jinja|tftpl)|(^|/)Kustomization)$'
  types: [text]
  # Objects refer to each other, so one process must see all files.
  require_serial: true
  # Otherwise a hook that passes would not show what it has skipped.
  verbose: true
- id: cpcap-fix
  name: cpcap lint --fix
  description: Apply safe fixes to Gardener manifests and report the remaining findings.
  entry: cpcap lint --skip-unrelated --fix
  language: rust
  files: '(\.(ya?ml|json|tpl|tmpl|template|envsubst|gotmpl|j2|jinja|tftpl)|(^|/)Kustomization)$'
  types: [text]
  require_serial: true
  verbose: true
