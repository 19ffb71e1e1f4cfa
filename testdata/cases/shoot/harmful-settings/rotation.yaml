apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: weekdays, namespace: garden-dev}
spec:
  cloudProfile: {name: example}
  credentialsBindingName: account
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes: {version: 1.34.2}
  provider:
    type: example
    workers:
    - {name: main, minimum: 1, maximum: 99, zones: [eu-a], machine: {type: small, image: {name: os, version: 1.0.0}}}
  hibernation: {schedules: [{start: 0 20 * * 1-5, end: 0 6 * * 1-5}]}
  maintenance:
    timeWindow: {begin: 010000+0000, end: 020000+0000}
    autoRotation: {credentials: {etcdEncryptionKey: {}}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: tokyo, namespace: garden-dev}
spec:
  cloudProfile: {name: example}
  credentialsBindingName: account
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes: {version: 1.34.2}
  provider:
    type: example
    workers:
    - {name: main, minimum: 1, maximum: 99, zones: [eu-a], machine: {type: small, image: {name: os, version: 1.0.0}}}
  hibernation: {schedules: [{start: 0 20 * * *, end: 0 6 * * *, location: Asia/Tokyo}]}
  maintenance:
    timeWindow: {begin: 230000+0900, end: 010000+0900}
    autoRotation: {credentials: {etcdEncryptionKey: {rotationPeriod: 672h}}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: ok-tokyo, namespace: garden-dev}
spec:
  cloudProfile: {name: example}
  credentialsBindingName: account
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes: {version: 1.34.2}
  provider:
    type: example
    workers:
    - {name: main, minimum: 1, maximum: 99, zones: [eu-a], machine: {type: small, image: {name: os, version: 1.0.0}}}
  hibernation: {schedules: [{start: 0 20 * * *, end: 0 6 * * *, location: Asia/Tokyo}]}
  maintenance:
    timeWindow: {begin: 010000+0000, end: 020000+0000}
    autoRotation: {credentials: {etcdEncryptionKey: {rotationPeriod: 672h}}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: ok-weekend, namespace: garden-dev}
spec:
  cloudProfile: {name: example}
  credentialsBindingName: account
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes: {version: 1.34.2}
  provider:
    type: example
    workers:
    - {name: main, minimum: 1, maximum: 99, zones: [eu-a], machine: {type: small, image: {name: os, version: 1.0.0}}}
  hibernation: {schedules: [{start: 0 20 * * 1-5, end: 0 6 * * *}]}
  maintenance:
    timeWindow: {begin: 010000+0000, end: 020000+0000}
    autoRotation: {credentials: {etcdEncryptionKey: {rotationPeriod: 672h}}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: ok-summer, namespace: garden-dev}
spec:
  cloudProfile: {name: example}
  credentialsBindingName: account
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes: {version: 1.34.2}
  provider:
    type: example
    workers:
    - {name: main, minimum: 1, maximum: 99, zones: [eu-a], machine: {type: small, image: {name: os, version: 1.0.0}}}
  hibernation: {schedules: [{start: 0 20 * * *, end: 0 6 * * *, location: Europe/Berlin}]}
  maintenance:
    timeWindow: {begin: 040000+0000, end: 050000+0000}
    autoRotation: {credentials: {etcdEncryptionKey: {rotationPeriod: 672h}}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: ok-monthly, namespace: garden-dev}
spec:
  cloudProfile: {name: example}
  credentialsBindingName: account
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes: {version: 1.34.2}
  provider:
    type: example
    workers:
    - {name: main, minimum: 1, maximum: 99, zones: [eu-a], machine: {type: small, image: {name: os, version: 1.0.0}}}
  hibernation: {schedules: [{start: 0 20 * * *, end: 0 6 * * *}, {end: 0 0 1 * *}]}
  maintenance:
    timeWindow: {begin: 010000+0000, end: 020000+0000}
    autoRotation: {credentials: {etcdEncryptionKey: {rotationPeriod: 672h}}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: ok-manual, namespace: garden-dev}
spec:
  cloudProfile: {name: example}
  credentialsBindingName: account
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes: {version: 1.34.2}
  provider:
    type: example
    workers:
    - {name: main, minimum: 1, maximum: 99, zones: [eu-a], machine: {type: small, image: {name: os, version: 1.0.0}}}
  hibernation: {schedules: [{start: 0 20 * * *}]}
  maintenance:
    timeWindow: {begin: 010000+0000, end: 020000+0000}
    autoRotation: {credentials: {etcdEncryptionKey: {rotationPeriod: 672h}}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: ok-off, namespace: garden-dev}
spec:
  cloudProfile: {name: example}
  credentialsBindingName: account
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes: {version: 1.34.2}
  provider:
    type: example
    workers:
    - {name: main, minimum: 1, maximum: 99, zones: [eu-a], machine: {type: small, image: {name: os, version: 1.0.0}}}
  hibernation: {schedules: [{start: 0 20 * * *, end: 0 6 * * *}]}
  maintenance:
    timeWindow: {begin: 010000+0000, end: 020000+0000}
    autoRotation: {credentials: {etcdEncryptionKey: {rotationPeriod: 0s}}}
