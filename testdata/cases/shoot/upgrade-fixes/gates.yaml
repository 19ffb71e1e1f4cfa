apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata:
  name: web
  namespace: garden-team
spec:
  cloudProfile:
    kind: CloudProfile
    name: cloud-a
  credentialsBindingName: account
  region: reg-1
  networking:
    type: calico
    nodes: 10.40.0.0/16
  kubernetes:
    version: 1.32.9
    kubelet:
      featureGates:
        AppArmor: true
        SidecarContainers: false
    clusterAutoscaler:
      scanInterval: 10s
  provider:
    type: aws
    workers:
    - name: main
      minimum: 1
      maximum: 3
      zones:
      - reg-1a
      - reg-1b
      machine:
        type: m-1
        architecture: amd64
        image:
          name: os-a
          version: 2.1.0
      volume:
        type: gp3
        size: 40Gi
    infrastructureConfig:
      apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      networks:
        vpc:
          cidr: 10.40.0.0/16
        zones:
        - name: reg-1a
          workers: 10.40.0.0/24
          public: 10.40.1.0/24
          internal: 10.40.2.0/24
        - name: reg-1b
          workers: 10.40.4.0/24
          public: 10.40.5.0/24
          internal: 10.40.6.0/24
  addons: {}
