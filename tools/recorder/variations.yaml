# The input of `recorder generate`. An edit sets each path to one of its values; null removes the
# field. The first edit of a topic is always applied. Dates are far from today, because Gardener
# reads the real clock.
CloudProfile:
  base:
    apiVersion: core.gardener.cloud/v1beta1
    kind: CloudProfile
    metadata: {name: parent}
    spec:
      type: example
      kubernetes:
        versions: [{version: 1.34.2}, {version: 1.33.5}, {version: 1.32.7}, {version: 1.35.1}, {version: 1.36.0}, {version: 1.37.0}]
      machineImages:
      - name: os
        versions:
        - {version: 2.0.0, inPlaceUpdates: {supported: true, minVersionForUpdate: 1.0.0}}
        - {version: 1.0.0, inPlaceUpdates: {supported: true}}
        - {version: 3.0.0}
      machineTypes: [{name: large, cpu: "8", gpu: "0", memory: 32Gi}]
      volumeTypes: [{name: ssd, class: premium}]
      regions: [{name: eu, zones: [{name: a}, {name: b}, {name: c}]}]
  topics:
    lifecycle:
    - spec.kubernetes.versions.0.lifecycle: &lifecycles
      - null
      - null
      - [{classification: supported}]
      - [{classification: preview, startTime: "2090-01-01T00:00:00Z"}]
      - [{classification: supported}, {classification: expired, startTime: "2021-01-01T00:00:00Z"}]
      - - {classification: preview}
        - {classification: supported, startTime: "2020-01-01T00:00:00Z"}
        - {classification: deprecated, startTime: "2090-01-01T00:00:00Z"}
        - {classification: expired, startTime: "2092-01-01T00:00:00Z"}
    - spec.kubernetes.versions.1.lifecycle: *lifecycles
    - spec.machineImages.0.versions.0.lifecycle: *lifecycles
    - spec.machineImages.0.versions.0.lifecycle: [null]
      spec.machineImages.0.versions.0.classification: [null, supported, deprecated]
      spec.machineImages.0.versions.0.expirationDate: &dates
      - null
      - "2021-01-01T00:00:00Z"
      - "2022-01-01T00:00:00Z"
      - "2090-01-01T00:00:00Z"
      - "2091-01-01T00:00:00Z"
      - "2093-01-01T00:00:00Z"
    volume-type: &volumeTypes
    - spec.volumeTypes.0.class: [standard]
      spec.volumeTypes.0.name: [__DEFAULT__, Premium_LRS, -a, a., "..", a/b, a b, ä, "", aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa]
NamespacedCloudProfile:
  base:
    apiVersion: core.gardener.cloud/v1beta1
    kind: NamespacedCloudProfile
    metadata: {name: child, namespace: garden}
    spec:
      parent: {kind: CloudProfile, name: parent}
      kubernetes:
        versions: [{version: 1.34.2, expirationDate: "2091-01-01T00:00:00Z"}]
      machineImages:
      - {name: os, versions: [{version: 2.0.0, expirationDate: "2091-01-01T00:00:00Z"}]}
  topics:
    lifecycle:
    - spec.kubernetes.versions.0.version: [1.34.2, 1.34.2, 1.33.5]
    - spec.kubernetes.versions.0.expirationDate: *dates
      spec.kubernetes.versions.0.lifecycle: [null]
    - spec.kubernetes.versions.0.expirationDate: [null]
      spec.kubernetes.versions.0.lifecycle: *lifecycles
    - spec.machineImages.0.versions.0.expirationDate: *dates
      spec.machineImages.0.versions.0.lifecycle: [null]
    - spec.machineImages.0.versions.0.expirationDate: [null]
      spec.machineImages.0.versions.0.lifecycle: *lifecycles
    malformed-lifecycle:
    - spec.machineImages.0.versions.0:
      - {version: 2.0.0, lifecycle: [{classification: supported}]}
      - {version: 4.0.0, architectures: [amd64], cri: [{name: containerd}]}
    - spec.machineImages.0.versions.0.lifecycle: &malformedLifecycles
      - [{classification: supported}]
      - [{classification: expired}]
      - [{classification: stable}]
      - [{classification: preview}, {classification: supported}]
      - [{classification: deprecated}, {classification: supported, startTime: "2090-01-01T00:00:00Z"}]
      - [{classification: supported}, {classification: supported, startTime: "2090-01-01T00:00:00Z"}]
      - [{classification: preview, startTime: "2021-01-01T00:00:00Z"}, {classification: supported, startTime: "2020-01-01T00:00:00Z"}]
    - spec.machineImages.0.versions.0.classification: [supported, expired, unavailable, stable]
    - spec.machineImages.0.versions.0.expirationDate: *dates
    - spec.kubernetes.versions.0.lifecycle: *malformedLifecycles
      spec.kubernetes.versions.0.expirationDate: [null, null, "2091-01-01T00:00:00Z"]
      spec.kubernetes.versions.0.version: [1.34.2, 1.37.0]
    own-volume-type: *volumeTypes
Shoot:
  base:
    apiVersion: core.gardener.cloud/v1beta1
    kind: Shoot
    metadata: {name: app, namespace: garden}
    spec:
      cloudProfile: {name: parent}
      credentialsBindingName: cloud
      region: eu
      kubernetes: {version: 1.34.2}
      networking: {type: calico}
      provider:
        type: example
        workers:
        - {name: main, minimum: 1, maximum: 3, zones: [a], machine: {type: large, image: {name: os, version: 2.0.0}}}
  topics:
    lifecycle:
    - spec.cloudProfile: [{name: parent}, &child {kind: NamespacedCloudProfile, name: child}, *child]
    - spec.provider.workers.0.kubernetes: [null, {version: 1.33.5}]
    kubernetes:
    - spec.kubernetes.version: &versions [1.32.7, 1.33.5, 1.34.2, 1.35.1, 1.36.0, 1.37.0]
    - spec.kubernetes.kubelet.featureGates: [{AtomicFIFO: true}, {DefaultPodSysctls: true}, {SidecarContainers: true}, {Invented: true}]
    - spec.kubernetes.kubeAPIServer.admissionPlugins: [[{name: JobValidation}], [{name: PodGroupWorkloadExists}]]
    - spec.kubernetes.kubeAPIServer.runtimeConfig: [{scheduling.k8s.io/v1alpha2: true}, {scheduling.k8s.io/v1alpha3: true}]
    - spec.kubernetes.kubeAPIServer.featureGates: [{StructuredAuthorizationConfiguration: false}, null]
      spec.kubernetes.kubeAPIServer.structuredAuthorization: [{configMapName: rules, kubeconfigs: [{authorizerName: a, secretName: a}]}]
    deprecated:
    - spec.kubernetes.version: *versions
    - spec.kubernetes.clusterAutoscaler: [{maxEmptyBulkDelete: 5}, {maxTotalUnreadyPercentage: 5}, {okTotalUnreadyCount: 1}]
    - spec.kubernetes.kubeControllerManager.podEvictionTimeout: [2m]
    - spec.addons.nginxIngress.enabled: [true, false]
    - spec.cloudProfile: [null]
      spec.cloudProfileName: [parent]
    amounts:
    - spec.kubernetes.version: [1.34.2]
    - spec.kubernetes.kubeAPIServer.autoscaling.minAllowed: &amounts [{memory: 1.3Gi}, {memory: 1.5Gi}, {memory: 0.1Mi}, {cpu: 100500u}, {cpu: "0.25"}]
    - spec.kubernetes.etcd.main.autoscaling.minAllowed: *amounts
    - spec.kubernetes.etcd.events.autoscaling.minAllowed: *amounts
    - spec.kubernetes.clusterAutoscaler.autoscaling.minAllowed: *amounts
    - spec.kubernetes.verticalPodAutoscaler.maxAllowed: *amounts
    masks:
    - spec.networking.ipFamilies: [[IPv4], [IPv6], [IPv4, IPv6], [IPv6, IPv4]]
    - spec.kubernetes.kubeControllerManager.nodeCIDRMaskSize: [null, 24, 64]
    - spec.kubernetes.kubeControllerManager.nodeCIDRMaskSizeIPv6: [null, 48, 64, 80]
    pools:
    - spec.provider.workers.0.zones: [[a], [a, b], [a, b, c]]
    - spec.provider.workers.0.machineControllerManager.autoPreserveFailedMachineMax: [0, 1, 2, 3]
    - spec.provider.workersSettings.sysctls: &sysctls [{}, {vm.max_map_count: "1"}, {vm.swappiness: ""}, {not a key: "1"}, {net.: ""}]
    - spec.provider.workers.0.sysctls: *sysctls
    dns:
    - spec.dns: [{domain: app.example.org, providers: [{type: example, primary: true}]}]
      spec.dns.providers.0.credentialsRef:
      - {apiVersion: v1, kind: Secret, name: dns}
      - {apiVersion: core.gardener.cloud/v1beta1, kind: InternalSecret, name: dns}
      - {apiVersion: security.gardener.cloud/v1alpha1, kind: WorkloadIdentity, name: dns}
    - spec.dns.domain: [app.example.org, other.example.org]
    - &operations
      metadata.annotations:
      - {gardener.cloud/operation: renew-garden-access-secrets}
      - {gardener.cloud/operation: renew-workload-identity-tokens;rotate-ca-start}
      - {gardener.cloud/operation: rollout-workers=main}
      - {maintenance.gardener.cloud/operation: renew-workload-identity-tokens}
    self-hosted:
    - &selfHosted
      spec.credentialsBindingName: [null, null, cloud]
      spec.provider.workers.0.controlPlane: [{}]
      spec.provider.workers.0.maximum: [1]
      spec.provider.workers.1: [{name: apps, minimum: 1, maximum: 2, zones: [a], machine: {type: large, image: {name: os, version: 2.0.0}}}]
    - spec.provider.workers.1.minimum: [0, 2]
    - spec.provider.workers.0.systemComponents: [{allow: false}, {allow: true}, {}]
    - spec.provider.workers.0.controlPlane.loadBalancerServices:
      - {annotations: {example.org/a: b}, class: example.org/lb, externalTrafficPolicy: Local, proxyProtocol: {allowed: true}}
      - {annotations: {not a key: b}}
      - {class: "", externalTrafficPolicy: ""}
      - {class: not a name, externalTrafficPolicy: Nearest}
    - spec.provider.workers.0.controlPlane.backup.provider: [example]
      spec.provider.workers.0.controlPlane.backup.credentialsRef:
      - {apiVersion: v1, kind: Secret, name: backup, namespace: garden}
      - {apiVersion: core.gardener.cloud/v1beta1, kind: InternalSecret, name: backup, namespace: garden}
    - *operations
    self-hosted-machines:
    - *selfHosted
    - spec.provider.workers.1.updateStrategy: [null, AutoInPlaceUpdate, AutoRollingUpdate, ManualInPlaceUpdate]
    - spec.provider.workers.1.machine.image: [null, {name: os}, {name: other}, {name: other, version: 1.0.0}]
    - spec.provider.workers.1.machine.image.version: [null, "2", 1.0.0, 3.0.0, 9.0.0, latest]
    - spec.provider.workers.1.maxUnavailable: [0, 1]
