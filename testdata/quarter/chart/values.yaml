updateStrategy: minor
profiles:
  aws:
    machineTypes:
    - {name: m6i.large, cpu: "2", gpu: "0", memory: 8Gi}
    - {name: m6i.xlarge, cpu: "4", gpu: "0", memory: 16Gi}
    - {name: m5.xlarge, cpu: "4", gpu: "0", memory: 16Gi}
    regions:
    - name: eu-west-1
      zones:
      - name: eu-west-1a
      - name: eu-west-1b
    - name: us-east-1
      zones:
      - name: us-east-1a
      - name: us-east-1b
    volumeTypes:
    - {name: gp3, class: standard}
  azure:
    machineTypes:
    - {name: Standard_D2s_v5, cpu: "2", gpu: "0", memory: 8Gi}
    - {name: Standard_D4s_v5, cpu: "4", gpu: "0", memory: 16Gi}
    regions:
    - name: westeurope
      zones:
      - name: "1"
      - name: "2"
    volumeTypes:
    - {name: StandardSSD_LRS, class: standard}
    providerConfig:
      countFaultDomains: [{region: westeurope, count: 3}]
      countUpdateDomains: [{region: westeurope, count: 5}]
  gcp:
    machineTypes:
    - {name: n2-standard-2, cpu: "2", gpu: "0", memory: 8Gi}
    - {name: n2-standard-4, cpu: "4", gpu: "0", memory: 16Gi}
    regions:
    - name: europe-west1
      zones:
      - name: europe-west1-b
      - name: europe-west1-c
    volumeTypes:
    - {name: pd-balanced, class: standard}
  openstack:
    machineTypes:
    - {name: g_c2_m8, cpu: "2", gpu: "0", memory: 8Gi}
    - {name: g_c4_m16, cpu: "4", gpu: "0", memory: 16Gi}
    regions:
    - name: eu-de-1
      zones:
      - name: eu-de-1a
      - name: eu-de-1b
    providerConfig:
      keystoneURL: https://keystone.example/v3
      constraints:
        floatingPools: [{name: external}]
        loadBalancerProviders: [{name: octavia}]
