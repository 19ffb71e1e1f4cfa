- title: A new Shoot
  change:
    Shoot/api: {}
  apply: succeeds
  report: 'Server dry run: 1 accepted'

- title: A larger pool
  change:
    Shoot/web: {spec.provider.workers.0.maximum: 4}
  apply: succeeds
  report: '✓ Passed'

- title: A second pool
  change:
    Shoot/web: {spec.provider.workers.1.name: batch}
  apply: succeeds
  report: 'Server dry run: 1 accepted'

- title: An upgrade with Flux
  mode: flux
  change:
    Shoot/web: {spec.kubernetes.version: 1.35.4}
  apply: succeeds
  report: 'Server dry run: 1 accepted'

- title: A new version
  change:
    CloudProfile/PROJECT: {spec.kubernetes.versions.2.version: 1.34.7}
  apply: succeeds
  report: 'Server dry run: 1 accepted'

- title: An unused version is removed
  change:
    CloudProfile/PROJECT: {spec.kubernetes.versions: [{version: 1.34.6}]}
  apply: succeeds
  report: 'Server dry run: 1 accepted'

- title: A new NamespacedCloudProfile
  change:
    NamespacedCloudProfile/child: {spec.kubernetes.versions: [{version: 1.34.6, expirationDate: "2099-01-01T00:00:00Z"}]}
  apply: succeeds
  report: 'Server dry run: 1 accepted'

- title: A new binding
  change:
    CredentialsBinding/second: {}
  apply: succeeds
  report: 'Server dry run: 1 accepted'
  answers: {}

- title: A label on a binding
  mode: server-force
  change:
    CredentialsBinding/cloud: {metadata.labels.team: shop}
  apply: succeeds
  report: 'Server dry run: 1 accepted'

- title: A lower quota
  base:
    Quota/trial: {}
    CredentialsBinding/cloud: {quotas: [{name: trial, namespace: garden-PROJECT}]}
  change:
    Quota/trial: {spec.metrics.cpu: "8"}
  apply: succeeds
  unconfirmed: true
  answers: {}

- title: A downgrade
  base:
    Shoot/web: {spec.kubernetes.version: 1.35.4}
  change:
    Shoot/web: {spec.kubernetes.version: 1.34.6}
  apply: fails
  report: 'Server dry run: 1 rejected'

- title: An unknown machine type
  change:
    Shoot/web: {spec.provider.workers.0.machine.type: big}
  apply: fails
  report: 'Server dry run: 1 rejected'

- title: An immutable field
  mode: server-force
  base:
    CloudProfile/PROJECT: {spec.regions.1.name: south}
  change:
    Shoot/web: {spec.region: south}
  apply: fails
  report: 'Server dry run: 1 rejected'

- title: An unregistered extension
  change:
    Shoot/web: {spec.extensions: [{type: absent}]}
  apply: fails
  report: 'Server dry run: 1 rejected'

- title: A version in use is removed
  change:
    CloudProfile/PROJECT: {spec.kubernetes.versions: [{version: 1.35.4}]}
  apply: fails
  report: 'Server dry run: 1 rejected'

- title: A version that the parent lacks
  change:
    NamespacedCloudProfile/child: {spec.kubernetes.versions: [{version: 1.34.7, expirationDate: "2099-01-01T00:00:00Z"}]}
  apply: fails
  report: 'Server dry run: 1 rejected'

- title: An unknown field
  change:
    Shoot/web: {spec.provider.workers.0.spareNodes: 1}
  apply: fails
  needsDryRun: true
  report: 'strict decoding error'
  answers:
    Shoot/web: 'The request is invalid: patch: Invalid value: "{\"spec\": {\"region\": \"north\"}}": strict decoding error: unknown field "spec.provider.workers[0].spareNodes"'

- title: An unknown field in a server-side apply
  mode: server-force
  change:
    Shoot/web: {spec.provider.workers.0.spareNodes: 1}
  apply: fails
  needsDryRun: true
  report: 'Server dry run: 1 rejected'

- title: A value of the wrong type
  change:
    Shoot/web: {spec.hibernation.enabled: sometimes}
  apply: fails

- title: A pool without a name
  change:
    Shoot/web: {spec.provider.workers.1: {minimum: 1, maximum: 2, machine: {type: small}}}
  apply: fails

- title: A copied pool keeps its name
  change:
    Shoot/web: {spec.provider.workers.1.maximum: 3}
  apply: loses a pool
  report: 'shoot/duplicate-name'
  answers: {}

- title: A copied pool in a server-side apply
  mode: server-force
  change:
    Shoot/web: {spec.provider.workers.1.maximum: 3}
  apply: fails
  report: 'Server dry run: 1 rejected'

- title: A misspelled binding
  change:
    Shoot/api: {spec.credentialsBindingName: clod}
  apply: fails
  needsDryRun: true

- title: An exceeded quota
  base:
    Quota/trial: {}
    CredentialsBinding/cloud: {quotas: [{name: trial, namespace: garden-PROJECT}]}
  change:
    Shoot/web: {spec.provider.workers.0.maximum: 7}
  apply: fails
  needsDryRun: true

- title: A binding without its Secret
  change:
    CredentialsBinding/second: {credentialsRef.name: absent}
  apply: fails
  needsDryRun: true
  answers:
    CredentialsBinding/second: 'Error from server (Forbidden): secrets "absent" not found'

- title: A SecretBinding without its Secret
  change:
    SecretBinding/second: {secretRef.name: absent}
  apply: fails
  needsDryRun: true

- title: A binding gets another Secret
  base:
    Secret/other: {}
  change:
    CredentialsBinding/cloud: {credentialsRef.name: other}
  apply: fails
  needsDryRun: true

- title: An error in a Shoot that the user may not write
  user: owner
  change:
    Shoot/web: {spec.provider.workers.0.minimum: 3}
  apply: fails
  report: 'shoot/bad-node-count'
  answers:
    Shoot/web: 'Error from server (Forbidden): shoots "web" is forbidden: User "owner" cannot get resource "shoots"'
