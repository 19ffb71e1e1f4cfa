apply-mode: server-force
gardener-version: "1.150"
landscapes:
- name: dev
  sources: [{path: dev}]
  feature-gates: {InPlaceNodeUpdates: true}
- name: live
  sources: [{path: live/profile.yaml}, {path: live/shoot.yaml}]
  variables: {PROFILE: aws}
  gardener-version: "1.149"
check:
  fail-on: [updatesBlocked, unavailable, noArtifact, maintenanceFails, noUpgradePath, forcedUpgrade, flavorChanged, artifactChanged]
  forced-upgrade-days: 30
  accept:
  - risk: artifactChanged
    reason: The image was rebuilt
    landscape: live
    shoots: [garden-shop/*]
    until: 2027-01-31
