apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: "${NAME}", namespace: "${NAMESPACE}"}
spec:
  cloudProfile: {name: aws}
  secretBindingName: cloud
  purpose: infrastructure
  region: eu
  hibernation:
    schedules: [{start: "${START}", location: "${ZONE_INFO}"}]
  kubernetes:
    version: ${VERSION}
    kubeAPIServer: {eventTTL: 48h}
    kubelet: {imageGCLowThresholdPercent: 80, imageGCHighThresholdPercent: "${HIGH}"}
  networking: {type: "${CNI}", nodes: "${NODES}"}
  provider:
    type: aws
    infrastructureConfig:
      apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      enableECRAccess: ${ECR}
      networks:
        vpc: {id: "${VPC}"}
        zones: [{name: "${ZONE}", workers: "${NODES}"}]
    workers:
    - {name: main, minimum: 1, maximum: 3, machine: {type: small}, zones: [eu-a], volume: "${VOLUME}"}
