# A NamespacedCloudProfile that extends testdata/examples/valid.yaml.
apiVersion: core.gardener.cloud/v1beta1
kind: NamespacedCloudProfile
metadata:
  name: mine
  namespace: garden-project
spec: # cpcap: ignore[namespaced/shadowed-entry] x
  parent:
    kind: CloudProfile
    name: example
  machineImages:
  - name: local
    versions:
    - version: 1.0.0
      expirationDate: "2027-12-31T00:00:00Z"
  machineTypes:
  - name: arm-medium
    cpu: "8"
    gpu: "0"
    memory: 16384Mi
  - name: general-large
    cpu: "16"
    gpu: "0"
    memory: 64Gi
  limits:
    maxNodesTotal: 50
