gardener-version: "1.156"
extra-fields:
  Shoot: ["spec.provider.workers[].warmNodes"]
  CloudProfile: [spec.retention]
landscapes:
- name: canary
  sources:
  - argo-cd: apps/canary
  - argo-cd: {path: apps/all, destination: canary}
  extra-fields:
    NamespacedCloudProfile: [spec.retention]
- name: live
  sources: [{path: live}]
  stored: [exports/live.yaml]
check:
  promotion-order: [canary, live]
  protect:
    purposes: [production, infrastructure]
    shoots: [garden-shop/*]
  fail-on: [artifactChanged, stageSkipped, shootRemoved, shootHibernated, poolRemoved, imageRollback, deletionRejected]
  accept:
  - {risk: artifactChanged, reason: The image was rebuilt, landscape: live, until: 2027-01-31}
