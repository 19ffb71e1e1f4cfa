apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata:
  name: {{ .Name }}
  namespace: garden-<PROJECT>
spec:
  cloudProfile: {kind: CloudProfile, name: example}
  credentialsBindingName: REPLACE_ME
  networking: {type: calico, nodes: 10.250.0.0/16}
  region: $REGION
  kubernetes:
    version: 1.33.4
  hibernation:
    schedules: [{start: "0 ${HOUR} * * *", end: 0 6 * * *}]
  provider:
    type: example
    workers:
    - {name: main, minimum: 0, maximum: 0, zones: [${ZONE}], machine: {type: large, image: {name: gardenlinux, version: 1.0.0}}}
