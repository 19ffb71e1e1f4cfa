apiVersion: core.gardener.cloud/v1beta1
kind: NamespacedCloudProfile
metadata: {name: large, namespace: garden-shop}
spec:
  parent: {kind: CloudProfile, name: datacenter}
  machineTypes:
  - name: g2-huge
    cpu: "64"
    gpu: "0"
    memory: 256Gi
    capabilities: {bootMode: [uefi, bios]}
