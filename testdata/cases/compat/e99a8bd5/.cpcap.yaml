select: [all]
ignore: [design/boolean-values]
severity:
  design/catalog-mismatch: error
deny: warning
level: warning
gardener-version: "1.155"
feature-gates:
  CloudProfileCapabilities: true
extra-fields:
  CloudProfile: [spec.retention]
  NamespacedCloudProfile: [spec.retention]
  Shoot: ["spec.provider.workers[].warmNodes"]
machine-catalog: [sizes.csv]
catalog-capabilities:
  boot: {uefi: uefi, bios: legacy-bios}
provider-rules: own
with: [context/]
stored: [exports/live.yaml]
exclude: [generated/]
baseline: baseline.json
apply-mode: server
overrides:
- paths: [garden/legacy/]
  select: [all]
  ignore: [shoot/unknown-volume-type]
  severity:
    design: note
landscapes:
- name: canary
  sources:
  - kustomize: overlays/canary
  - helm:
      chart: charts/shoot
      values: [values/canary.yaml]
      release: web
      namespace: garden-shop
      kube-version: "1.34"
      api-versions: [core.gardener.cloud/v1beta1]
  - flux: clusters/canary
  - argo-cd: apps/canary
  - argo-cd: {path: apps/all, destination: canary}
  variables: {REGION: eu-west-1}
  gardener-version: "1.156"
  feature-gates:
    InPlaceNodeUpdates: true
  extra-fields:
    Shoot: [spec.canary]
- name: live
  sources:
  - path: garden
  stored: [exports/live.yaml]
check:
  fail-on: [default, shootHibernated]
  forced-upgrade-days: 14
  deny-node-replacement: [garden-shop/*]
  protect:
    purposes: [production]
    shoots: [garden-shop/*]
    exposure: true
  accept:
  - risk: artifactChanged
    reason: The image was rebuilt
    landscape: live
    shoots: [garden-shop/*]
    until: 2027-01-31
  allow-missing: [profiles, shoots, templates]
  create-only: [garden/legacy/]
  promotion-order: [canary, live]
