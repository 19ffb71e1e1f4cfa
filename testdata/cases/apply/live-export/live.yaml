apiVersion: v1
kind: List
items:
- apiVersion: core.gardener.cloud/v1beta1
  kind: Shoot
  metadata:
    name: web
    namespace: garden-dev
    uid: u
    resourceVersion: '3'
    generation: 4
    creationTimestamp: '2026-01-01T00:00:00Z'
    finalizers:
    - gardener
    labels:
      shoot.gardener.cloud/status: healthy
    annotations:
      gardener.cloud/created-by: x
      kubectl.kubernetes.io/last-applied-configuration: '{"apiVersion": "core.gardener.cloud/v1beta1",
        "kind": "Shoot", "metadata": {"name": "web", "namespace": "garden-dev"}, "spec":
        {"cloudProfile": {"name": "demo"}, "region": "eu", "credentialsBindingName":
        "cb", "networking": {"type": "calico", "nodes": "10.250.0.0/16"}, "kubernetes":
        {"version": "1.33.1"}, "maintenance": {"timeWindow": {"begin": "120000+0000",
        "end": "130000+0000"}}, "provider": {"type": "example", "workers": [{"name":
        "a", "minimum": 1, "maximum": 2, "machine": {"type": "small", "image": {"name":
        "gardenlinux", "version": "2.0.0"}}}]}}}'
      authentication.gardener.cloud/issuer: managed
    managedFields:
    - manager: gardener-controller-manager
      operation: Update
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:provider:
            f:workers:
              k:{"name":"a"}:
                f:machine:
                  f:image:
                    f:version: {}
  spec:
    cloudProfile:
      name: demo
    region: eu
    credentialsBindingName: cb
    networking:
      type: calico
      nodes: 10.250.0.0/16
      pods: 100.96.0.0/11
      services: 100.64.0.0/13
      ipFamilies:
      - IPv4
    kubernetes:
      version: 1.33.1
      kubeControllerManager:
        nodeCIDRMaskSize: 24
      kubelet:
        failSwapOn: true
        kubeReserved:
          cpu: 80m
          memory: 1Gi
    maintenance:
      timeWindow:
        begin: 120000+0000
        end: 130000+0000
    provider:
      type: example
      workers:
      - name: extra
        minimum: 1
        maximum: 2
        machine:
          type: small
          image:
            name: gardenlinux
            version: 2.1.0
          architecture: amd64
      - name: a
        minimum: 1
        maximum: 2
        machine:
          type: small
          image:
            name: gardenlinux
            version: 2.1.0
          architecture: amd64
    seedName: s
    schedulerName: default-scheduler
    purpose: evaluation
    dns:
      domain: web.dev.example.com
  status:
    lastOperation:
      type: Reconcile
      state: Succeeded
    seedName: s
