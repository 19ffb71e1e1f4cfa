# The legacy format: the architecture decides alone.
apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata:
  name: legacy
spec:
  type: example
  kubernetes:
    versions:
    - version: 1.34.1
  machineTypes:
  - {name: n2-standard-2, cpu: "2", gpu: "0", memory: 8Gi}
  - {name: n2-standard-4, cpu: "4", gpu: "0", memory: 16Gi, architecture: amd64}
  - {name: n2-standard-8, cpu: "8", gpu: "0", memory: 32Gi}
  - {name: n2-standard-16, cpu: "16", gpu: "0", memory: 64Gi}
  - {name: n2-standard-32, cpu: "32", gpu: "0", memory: 128Gi}
  - {name: t2a-standard-2, cpu: "2", gpu: "0", memory: 8Gi, architecture: arm64}
  machineImages:
  - name: gardenlinux
    versions:
    - {version: 1877.2.0, classification: preview, architectures: [amd64, arm64]}
    - {version: 1592.9.0, classification: supported, architectures: [amd64, arm64]}
    - {version: 1592.1.0, classification: deprecated, expirationDate: "2026-12-31T00:00:00Z"}
  - name: suse-chost
    versions:
    - {version: 15.4.20230410}
  regions:
  - {name: europe-west1}
