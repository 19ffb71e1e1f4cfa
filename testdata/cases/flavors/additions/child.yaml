apiVersion: core.gardener.cloud/v1beta1
kind: NamespacedCloudProfile
metadata: {name: custom, namespace: garden-shop}
spec:
  parent: {kind: CloudProfile, name: aws}
  machineTypes:
  - {name: g5.8xlarge, cpu: "32", gpu: "1", memory: 128Gi, capabilities: {bootMode: [uefi], hypervisor: [nitro], accelerator: [none]}}
