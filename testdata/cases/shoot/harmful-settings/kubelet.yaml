apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: memory, namespace: garden-dev}
spec:
  cloudProfile: {name: example}
  credentialsBindingName: account
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes: {version: 1.34.2, kubelet: {kubeReserved: {cpu: 1900m, memory: 8Gi}}}
  provider:
    type: example
    workers:
    - {name: big, minimum: 1, maximum: 99, zones: [eu-a], machine: {type: large, image: {name: os, version: 1.0.0}}}
    - {name: a, minimum: 1, maximum: 99, zones: [eu-a], machine: {type: small, image: {name: os, version: 1.0.0}}}
    - {name: b, minimum: 1, maximum: 99, zones: [eu-a], machine: {type: small, image: {name: os, version: 1.0.0}}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: rejected, namespace: garden-dev}
spec:
  cloudProfile: {name: example}
  credentialsBindingName: account
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes: {version: 1.34.2, kubelet: {kubeReserved: {cpu: "2"}}}
  provider:
    type: example
    workers:
    - {name: a, minimum: 1, maximum: 99, zones: [eu-a], machine: {type: small, image: {name: os, version: 1.0.0}}, kubernetes: {version: 1.34.2}}
    - {name: b, minimum: 1, maximum: 99, zones: [eu-a], machine: {type: small, image: {name: os, version: 1.0.0}}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: shared, namespace: garden-dev}
spec:
  cloudProfile: {name: example}
  credentialsBindingName: account
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes: {version: 1.34.2}
  provider:
    type: example
    workersSettings: {sysctls: {kernel/panic: '0', vm.panic_on_oom: '0'}}
    workers:
    - {name: a, minimum: 1, maximum: 99, zones: [eu-a], machine: {type: small, image: {name: os, version: 1.0.0}}}
    - {name: b, minimum: 1, maximum: 99, zones: [eu-a], machine: {type: small, image: {name: os, version: 1.0.0}}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: replaced, namespace: garden-dev}
spec:
  cloudProfile: {name: example}
  credentialsBindingName: account
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes: {version: 1.34.2, kubelet: {protectKernelDefaults: false}}
  provider:
    type: example
    workers:
    - {name: main, minimum: 1, maximum: 99, zones: [eu-a], machine: {type: small, image: {name: os, version: 1.0.0}}, sysctls: {kernel.panic_on_oops: '0'}, kubernetes: {kubelet: {maxPods: 50}}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: gc, namespace: garden-dev}
spec:
  cloudProfile: {name: example}
  credentialsBindingName: account
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes: {version: 1.34.2}
  provider:
    type: example
    workers:
    - {name: a, minimum: 1, maximum: 99, zones: [eu-a], machine: {type: small, image: {name: os, version: 1.0.0}}, kubernetes: {kubelet: {imageGCLowThresholdPercent: 50}}}
    - {name: b, minimum: 1, maximum: 99, zones: [eu-a], machine: {type: small, image: {name: os, version: 1.0.0}}, kubernetes: {kubelet: {imageGCHighThresholdPercent: 40}}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: ok-own, namespace: garden-dev}
spec:
  cloudProfile: {name: example}
  credentialsBindingName: account
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes: {version: 1.34.2, kubelet: {kubeReserved: {cpu: "4"}}}
  provider:
    type: example
    workers:
    - {name: main, minimum: 1, maximum: 99, zones: [eu-a], machine: {type: small, image: {name: os, version: 1.0.0}}, kubernetes: {kubelet: {imageGCLowThresholdPercent: 49}}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: ok-sysctl, namespace: garden-dev}
spec:
  cloudProfile: {name: example}
  credentialsBindingName: account
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes: {version: 1.34.2}
  provider:
    type: example
    workersSettings: {sysctls: {kernel.panic: '0'}}
    workers:
    - {name: main, minimum: 1, maximum: 99, zones: [eu-a], machine: {type: small, image: {name: os, version: 1.0.0}}, sysctls: {vm.max_map_count: '262144'}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: ok-off, namespace: garden-dev}
spec:
  cloudProfile: {name: example}
  credentialsBindingName: account
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes: {version: 1.34.2, kubelet: {protectKernelDefaults: false}}
  provider:
    type: example
    workers:
    - {name: main, minimum: 1, maximum: 99, zones: [eu-a], machine: {type: small, image: {name: os, version: 1.0.0}}, sysctls: {kernel.panic: '0'}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: eviction, namespace: garden-dev}
spec:
  cloudProfile: {name: example}
  credentialsBindingName: account
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes: {version: 1.34.2, kubelet: {kubeReserved: {memory: 7Gi}, evictionHard: {memoryAvailable: 2Gi}}}
  provider:
    type: example
    workers:
    - {name: main, minimum: 1, maximum: 99, zones: [eu-a], machine: {type: small, image: {name: os, version: 1.0.0}}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: pool-evict, namespace: garden-dev}
spec:
  cloudProfile: {name: example}
  credentialsBindingName: account
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes: {version: 1.34.2}
  provider:
    type: example
    workers:
    - {name: main, minimum: 1, maximum: 99, zones: [eu-a], machine: {type: small, image: {name: os, version: 1.0.0}}, kubernetes: {kubelet: {kubeReserved: {memory: 7Gi}, evictionHard: {memoryAvailable: 20%}}}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: ok-eviction, namespace: garden-dev}
spec:
  cloudProfile: {name: example}
  credentialsBindingName: account
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes: {version: 1.34.2, kubelet: {kubeReserved: {memory: 7Gi}, evictionHard: {memoryAvailable: 2Gi}}}
  provider:
    type: example
    workers:
    - {name: main, minimum: 1, maximum: 99, zones: [eu-a], machine: {type: small, image: {name: os, version: 1.0.0}}, kubernetes: {kubelet: {kubeReserved: {memory: 7Gi}, evictionHard: {memoryAvailable: 100Mi}}}}
