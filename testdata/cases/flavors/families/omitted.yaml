apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata:
  name: gcp
spec:
  type: gcp
  kubernetes:
    versions:
    - {version: 1.34.3, classification: supported}
  regions:
  - name: europe-west1
  machineCapabilities:
  - {name: architecture, values: [amd64, arm64]}
  - {name: hostType, values: [virtual, metal]}
  - {name: accelerator, values: [none, nvidia]}
  - {name: network, values: [gvnic, virtio]}
  machineTypes:
  - name: n2-standard-2
    cpu: "2"
    gpu: "0"
    memory: 8Gi
    capabilities: {architecture: [amd64], hostType: [virtual], accelerator: [none], network: [gvnic, virtio]}
  - name: n2-standard-4
    cpu: "4"
    gpu: "0"
    memory: 16Gi
    capabilities: {architecture: [amd64], hostType: [virtual], accelerator: [none], network: [gvnic, virtio]}
  - name: n2-standard-8
    cpu: "8"
    gpu: "0"
    memory: 32Gi
    capabilities: {architecture: [amd64], hostType: [virtual], accelerator: [none], network: [gvnic, virtio]}
  - name: c3-standard-4
    cpu: "4"
    gpu: "0"
    memory: 16Gi
    capabilities: {architecture: [amd64], hostType: [virtual], accelerator: [none], network: [gvnic]}
  - name: c3-standard-8
    cpu: "8"
    gpu: "0"
    memory: 32Gi
    capabilities: {architecture: [amd64], hostType: [virtual], accelerator: [none], network: [gvnic]}
  - name: c3-standard-22
    cpu: "22"
    gpu: "0"
    memory: 88Gi
    capabilities: {architecture: [amd64], hostType: [virtual], accelerator: [none], network: [gvnic]}
  - name: g2-standard-4
    cpu: "4"
    gpu: "1"
    memory: 16Gi
    capabilities: {architecture: [amd64], hostType: [virtual], accelerator: [nvidia], network: [gvnic]}
  - name: g2-standard-8
    cpu: "8"
    gpu: "1"
    memory: 32Gi
    capabilities: {architecture: [amd64], hostType: [virtual], accelerator: [nvidia], network: [gvnic]}
  - name: m1-ultramem-40
    cpu: "40"
    gpu: "0"
    memory: 960Gi
    capabilities: {architecture: [amd64], hostType: [virtual], accelerator: [none], network: [virtio]}
  - name: t2a-standard-2
    cpu: "2"
    gpu: "0"
    memory: 8Gi
    capabilities: {architecture: [arm64], hostType: [virtual], accelerator: [none], network: [gvnic]}
  - name: t2a-standard-4
    cpu: "4"
    gpu: "0"
    memory: 16Gi
    capabilities: {architecture: [arm64], hostType: [virtual], accelerator: [none], network: [gvnic]}
  - name: c3-standard-192-metal
    cpu: "192"
    gpu: "0"
    memory: 768Gi
    capabilities: {architecture: [amd64], hostType: [metal], accelerator: [none], network: [gvnic]}
  - name: a3-highgpu-12
    cpu: "12"
    gpu: "1"
    memory: 48Gi
    capabilities: {architecture: [amd64], accelerator: [nvidia], network: [gvnic]}
  - name: a3-highgpu-24
    cpu: "24"
    gpu: "1"
    memory: 96Gi
    capabilities: {architecture: [amd64], accelerator: [nvidia], network: [gvnic]}
  machineImages:
  - name: gardenlinux
    versions:
    - version: 2150.0.0
      classification: preview
      capabilityFlavors:
      - {architecture: [amd64], hostType: [virtual], accelerator: [none], network: [gvnic]}
      - {architecture: [amd64], hostType: [virtual], accelerator: [nvidia], network: [gvnic]}
      - {architecture: [amd64], hostType: [metal], accelerator: [none], network: [gvnic]}
      - {architecture: [arm64], hostType: [virtual], accelerator: [none], network: [gvnic]}
    - version: 1877.9.0
      classification: supported
      capabilityFlavors:
      - {architecture: [amd64], hostType: [virtual], accelerator: [none], network: [gvnic]}
      - {architecture: [amd64], hostType: [virtual], accelerator: [none], network: [virtio]}
      - {architecture: [amd64], hostType: [virtual], accelerator: [nvidia], network: [gvnic]}
      - {architecture: [amd64], hostType: [metal], accelerator: [none], network: [gvnic]}
      - {architecture: [arm64], hostType: [virtual], accelerator: [none], network: [gvnic]}
    - version: 1877.8.0
      classification: deprecated
      capabilityFlavors:
      - {architecture: [amd64], hostType: [virtual], accelerator: [none], network: [gvnic]}
      - {architecture: [amd64], hostType: [virtual], accelerator: [none], network: [virtio]}
      - {architecture: [amd64], hostType: [virtual], accelerator: [nvidia], network: [gvnic]}
      - {architecture: [amd64], hostType: [metal], accelerator: [none], network: [gvnic]}
      - {architecture: [arm64], hostType: [virtual], accelerator: [none], network: [gvnic]}
    - version: 1592.15.0
      classification: supported
      capabilityFlavors:
      - {architecture: [amd64], hostType: [virtual], accelerator: [none], network: [gvnic]}
      - {architecture: [amd64], hostType: [virtual], accelerator: [none], network: [virtio]}
      - {architecture: [amd64], hostType: [virtual], accelerator: [nvidia], network: [gvnic]}
      - {architecture: [arm64], hostType: [virtual], accelerator: [none], network: [gvnic]}
  providerConfig:
    apiVersion: gcp.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages:
    - name: gardenlinux
      versions:
      - version: 2150.0.0
        capabilityFlavors:
        - capabilities: {architecture: [amd64], hostType: [virtual], accelerator: [none], network: [gvnic]}
          image: projects/example/global/images/gardenlinux-gvnic-amd64-2150-0-0
        - capabilities: {architecture: [amd64], hostType: [virtual], accelerator: [nvidia], network: [gvnic]}
          image: projects/example/global/images/gardenlinux-nvidia-amd64-2150-0-0
        - capabilities: {architecture: [amd64], hostType: [metal], accelerator: [none], network: [gvnic]}
          image: projects/example/global/images/gardenlinux-metal-amd64-2150-0-0
        - capabilities: {architecture: [arm64], hostType: [virtual], accelerator: [none], network: [gvnic]}
          image: projects/example/global/images/gardenlinux-arm64-2150-0-0
      - version: 1877.9.0
        capabilityFlavors:
        - capabilities: {architecture: [amd64], hostType: [virtual], accelerator: [none], network: [gvnic]}
          image: projects/example/global/images/gardenlinux-gvnic-amd64-1877-9-0
        - capabilities: {architecture: [amd64], hostType: [virtual], accelerator: [none], network: [virtio]}
          image: projects/example/global/images/gardenlinux-virtio-amd64-1877-9-0
        - capabilities: {architecture: [amd64], hostType: [virtual], accelerator: [nvidia], network: [gvnic]}
          image: projects/example/global/images/gardenlinux-nvidia-amd64-1877-9-0
        - capabilities: {architecture: [amd64], hostType: [metal], accelerator: [none], network: [gvnic]}
          image: projects/example/global/images/gardenlinux-metal-amd64-1877-9-0
        - capabilities: {architecture: [arm64], hostType: [virtual], accelerator: [none], network: [gvnic]}
          image: projects/example/global/images/gardenlinux-arm64-1877-9-0
      - version: 1877.8.0
        capabilityFlavors:
        - capabilities: {architecture: [amd64], hostType: [virtual], accelerator: [none], network: [gvnic]}
          image: projects/example/global/images/gardenlinux-gvnic-amd64-1877-8-0
        - capabilities: {architecture: [amd64], hostType: [virtual], accelerator: [none], network: [virtio]}
          image: projects/example/global/images/gardenlinux-virtio-amd64-1877-8-0
        - capabilities: {architecture: [amd64], hostType: [virtual], accelerator: [nvidia], network: [gvnic]}
          image: projects/example/global/images/gardenlinux-nvidia-amd64-1877-8-0
        - capabilities: {architecture: [amd64], hostType: [metal], accelerator: [none], network: [gvnic]}
          image: projects/example/global/images/gardenlinux-metal-amd64-1877-8-0
        - capabilities: {architecture: [arm64], hostType: [virtual], accelerator: [none], network: [gvnic]}
          image: projects/example/global/images/gardenlinux-arm64-1877-8-0
      - version: 1592.15.0
        capabilityFlavors:
        - capabilities: {architecture: [amd64], hostType: [virtual], accelerator: [none], network: [gvnic]}
          image: projects/example/global/images/gardenlinux-gvnic-amd64-1592-15-0
        - capabilities: {architecture: [amd64], hostType: [virtual], accelerator: [none], network: [virtio]}
          image: projects/example/global/images/gardenlinux-virtio-amd64-1592-15-0
        - capabilities: {architecture: [amd64], hostType: [virtual], accelerator: [nvidia], network: [gvnic]}
          image: projects/example/global/images/gardenlinux-nvidia-amd64-1592-15-0
        - capabilities: {architecture: [arm64], hostType: [virtual], accelerator: [none], network: [gvnic]}
          image: projects/example/global/images/gardenlinux-arm64-1592-15-0
