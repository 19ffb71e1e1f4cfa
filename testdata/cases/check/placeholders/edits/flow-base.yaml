apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata:
  name: {{ .A }}
  namespace: garden-<PROJECT>
spec:
  cloudProfile: {kind: CloudProfile, name: example}
  credentialsBindingName: REPLACE_ME
  networking: {type: calico, nodes: 10.250.0.0/16}
  region: $REGION
  kubernetes:
    version: 1.33.4
{{ if .Sleeps }}
  hibernation:
    schedules: [{start: "0 ${HOUR} * * *", end: 0 6 * * *}]
{{ end }}
  provider:
    type: example
    workers:
    - {name: main, minimum: 1, maximum: 2, zones: [${ZONE}], machine: {type: large, image: {name: gardenlinux, version: 1.0.0}}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata:
  name: {{ .B }}
  namespace: garden-<PROJECT>
spec:
  cloudProfile: {kind: CloudProfile, name: example}
  credentialsBindingName: REPLACE_ME
  networking: {type: calico, nodes: 10.250.0.0/16}
  region: $REGION
  kubernetes:
    version: 1.33.4
{{ if .Sleeps }}
  hibernation:
    schedules: [{start: "0 ${HOUR} * * *", end: 0 6 * * *}]
{{ end }}
  provider:
    type: example
    workers:
    - {name: main, minimum: 1, maximum: 2, zones: [${ZONE}], machine: {type: large, image: {name: gardenlinux, version: 1.0.0}}}
