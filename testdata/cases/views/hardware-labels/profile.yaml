spec:
  machineCapabilities:
  - {name: architecture, values: [amd64, arm64]}
  - {name: hostType, values: [virtualized, bare-metal]}
  - {name: bootMode, values: [uefi, legacy-bios]}
  machineTypes:
  - {name: c1.2xl, capabilities: &g1 {architecture: [amd64], hostType: [virtualized], bootMode: [legacy-bios]}}
  - {name: c1.4xl, capabilities: *g1}
  - {name: m1.2xl, capabilities: *g1}
  - {name: m1.4xl, capabilities: *g1}
  - {name: r1.2xl, capabilities: *g1}
  - {name: r1.4xl, capabilities: *g1}
  - {name: x1.2xl, capabilities: *g1}
  - {name: x1.4xl, capabilities: *g1}
  - {name: c2.2xl, capabilities: &g2 {architecture: [amd64], hostType: [virtualized], bootMode: [uefi, legacy-bios]}}
  - {name: c2.4xl, capabilities: *g2}
  - {name: m2.2xl, capabilities: *g2}
  - {name: m2.4xl, capabilities: *g2}
  - {name: r2.2xl, capabilities: *g2}
  - {name: r2.4xl, capabilities: *g2}
  - {name: x2.2xl, capabilities: *g2}
  - {name: x2.4xl, capabilities: *g2}
  - {name: c3.metal-2xl, capabilities: &g3 {architecture: [amd64], hostType: [bare-metal], bootMode: [legacy-bios]}}
  - {name: c3.metal-4xl, capabilities: *g3}
  - {name: m3.metal-2xl, capabilities: *g3}
  - {name: m3.metal-4xl, capabilities: *g3}
  - {name: r3.metal-2xl, capabilities: *g3}
  - {name: r3.metal-4xl, capabilities: *g3}
  - {name: x3.metal-2xl, capabilities: *g3}
  - {name: x3.metal-4xl, capabilities: *g3}
  - {name: c4.metal-2xl, capabilities: &g4 {architecture: [amd64], hostType: [bare-metal], bootMode: [uefi]}}
  - {name: c4.metal-4xl, capabilities: *g4}
  - {name: m4.metal-2xl, capabilities: *g4}
  - {name: m4.metal-4xl, capabilities: *g4}
  - {name: r4.metal-2xl, capabilities: *g4}
  - {name: r4.metal-4xl, capabilities: *g4}
  - {name: x4.metal-2xl, capabilities: *g4}
  - {name: x4.metal-4xl, capabilities: *g4}
  - {name: c5.2xl, capabilities: &g5 {architecture: [arm64], hostType: [virtualized], bootMode: [uefi]}}
  - {name: c5.4xl, capabilities: *g5}
  - {name: m5.2xl, capabilities: *g5}
  - {name: m5.4xl, capabilities: *g5}
  - {name: r5.2xl, capabilities: *g5}
  - {name: r5.4xl, capabilities: *g5}
  - {name: x5.2xl, capabilities: *g5}
  - {name: x5.4xl, capabilities: *g5}
  - {name: c6.metal-2xl, capabilities: &g6 {architecture: [arm64], hostType: [bare-metal], bootMode: [uefi]}}
  - {name: c6.metal-4xl, capabilities: *g6}
  - {name: m6.metal-2xl, capabilities: *g6}
  - {name: m6.metal-4xl, capabilities: *g6}
  - {name: r6.metal-2xl, capabilities: *g6}
  - {name: r6.metal-4xl, capabilities: *g6}
  - {name: x6.metal-2xl, capabilities: *g6}
  - {name: x6.metal-4xl, capabilities: *g6}
  machineImages:
  - name: gardenlinux
    versions:
    - version: 2150.1.0
      classification: preview
      capabilityFlavors: [{architecture: [amd64], hostType: [virtualized], bootMode: [uefi]}, *g3, *g4, *g5, *g6]
    - version: 1877.9.0
      classification: supported
      capabilityFlavors: [*g1, {architecture: [amd64], hostType: [virtualized], bootMode: [uefi]}, *g3, *g4, *g5, *g6]
    - version: 1877.8.0
      classification: deprecated
      capabilityFlavors: [*g1, {architecture: [amd64], hostType: [virtualized], bootMode: [uefi]}, *g3, *g4, *g5, *g6]
    - version: 1592.15.0
      classification: supported
      capabilityFlavors: [*g1, *g3, *g4, *g5, *g6]
  - name: suse-chost
    versions:
    - version: 15.6.20260901
      classification: supported
      capabilityFlavors: [*g1, {architecture: [amd64], hostType: [virtualized], bootMode: [uefi]}, *g3, *g4, *g5, *g6]
