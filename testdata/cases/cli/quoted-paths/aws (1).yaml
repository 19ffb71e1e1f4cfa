spec:
  machineCapabilities:
  - {name: architecture, values: [amd64]}
  machineTypes:
  - {name: small, cpu: '2', gpu: '0', memory: 8Gi}
  machineImages:
  - name: linux
    versions: [{version: 1.0.0}]
