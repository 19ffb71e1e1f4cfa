apiVersion: core.gardener.cloud/v1beta1
kind: NamespacedCloudProfile
metadata:
  name: mine
  namespace: garden-x
spec:
  parent: {kind: CloudProfile, name: example}
  kubernetes:
    versions:
      - {version: "1.33.4", expirationDate: "2027-06-30T00:00:00Z"}
  machineImages:
    - name: gardenlinux
      versions:
        - {version: "1443.5.0", expirationDate: "2027-06-30T00:00:00Z"}
        - {version: "2000.1.0", cri: [{name: containerd}], architectures: [amd64]}
  machineTypes:
    - {name: m5.xlarge, cpu: "4", gpu: "0", memory: 15Gi}
    - {name: x1.large, cpu: "64", gpu: "0", memory: 976Gi}
