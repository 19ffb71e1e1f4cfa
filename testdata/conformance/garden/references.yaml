- title: A ConfigMap in `spec.resources` and its first use with Flux
  mode: flux
  change:
    ConfigMap/added: {}
    Shoot/api: {spec.resources: [{name: added, resourceRef: {apiVersion: v1, kind: ConfigMap, name: added}}]}
  apply: fails
  report: 'change/dry-run-order'

- title: A ConfigMap in `spec.resources` and its first use
  mode: server
  change:
    ConfigMap/added: {}
    Shoot/api: {spec.resources: [{name: added, resourceRef: {apiVersion: v1, kind: ConfigMap, name: added}}]}
  apply: succeeds

- title: A Secret in `spec.resources` and its first use with Flux
  mode: flux
  change:
    Secret/added: {}
    Shoot/api: {spec.resources: [{name: added, resourceRef: {apiVersion: v1, kind: Secret, name: added}}]}
  apply: fails
  report: 'change/dry-run-order'

- title: A Secret in `spec.resources` and its first use
  mode: server
  change:
    Secret/added: {}
    Shoot/api: {spec.resources: [{name: added, resourceRef: {apiVersion: v1, kind: Secret, name: added}}]}
  apply: succeeds

- title: An authentication configuration and its first use with Flux
  mode: flux
  change:
    ConfigMap/added: {data: {config.yaml: "{apiVersion: apiserver.config.k8s.io/v1beta1, kind: AuthenticationConfiguration, jwt: []}"}}
    Shoot/api: {spec.kubernetes.kubeAPIServer.structuredAuthentication.configMapName: added}
  apply: fails
  report: 'change/dry-run-order'

- title: An authentication configuration and its first use
  mode: server
  change:
    ConfigMap/added: {data: {config.yaml: "{apiVersion: apiserver.config.k8s.io/v1beta1, kind: AuthenticationConfiguration, jwt: []}"}}
    Shoot/api: {spec.kubernetes.kubeAPIServer.structuredAuthentication.configMapName: added}
  apply: succeeds

- title: An authorization configuration and its first use with Flux
  mode: flux
  change:
    ConfigMap/added: {}
    Shoot/api: {spec.kubernetes.kubeAPIServer.structuredAuthorization: {configMapName: added, kubeconfigs: [{authorizerName: hook, secretName: cloud}]}}
  apply: fails
  report: 'change/dry-run-order'

- title: An authorization configuration and its first use
  mode: server
  change:
    ConfigMap/added: {}
    Shoot/api: {spec.kubernetes.kubeAPIServer.structuredAuthorization: {configMapName: added, kubeconfigs: [{authorizerName: hook, secretName: cloud}]}}
  apply: succeeds

- title: An authorizer's kubeconfig and its first use with Flux
  mode: flux
  base:
    ConfigMap/authorizers: {}
  change:
    Secret/added: {}
    Shoot/api: {spec.kubernetes.kubeAPIServer.structuredAuthorization: {configMapName: authorizers, kubeconfigs: [{authorizerName: hook, secretName: added}]}}
  apply: fails
  report: 'change/dry-run-order'

- title: An authorizer's kubeconfig and its first use
  mode: server
  base:
    ConfigMap/authorizers: {}
  change:
    Secret/added: {}
    Shoot/api: {spec.kubernetes.kubeAPIServer.structuredAuthorization: {configMapName: authorizers, kubeconfigs: [{authorizerName: hook, secretName: added}]}}
  apply: succeeds

- title: A DNS credential and its first use with Flux
  mode: flux
  change:
    Secret/added: {}
    Shoot/api: {spec.dns: {domain: PROJECT.example.com, providers: [{type: demo, primary: true, credentialsRef: {apiVersion: v1, kind: Secret, name: added}}]}}
  apply: fails
  report: 'change/dry-run-order'

- title: A DNS credential and its first use
  mode: server
  change:
    Secret/added: {}
    Shoot/api: {spec.dns: {domain: PROJECT.example.com, providers: [{type: demo, primary: true, credentialsRef: {apiVersion: v1, kind: Secret, name: added}}]}}
  apply: succeeds

- title: A binding and its first use with Flux
  mode: flux
  change:
    CredentialsBinding/added: {}
    Shoot/api: {spec.credentialsBindingName: added}
  apply: fails
  report: 'change/dry-run-order'

- title: A binding and its first use
  mode: server
  change:
    CredentialsBinding/added: {}
    Shoot/api: {spec.credentialsBindingName: added}
  apply: succeeds

- title: The first use of an existing ConfigMap with Flux
  mode: flux
  base:
    ConfigMap/added: {}
  change:
    Shoot/web: {spec.resources: [{name: added, resourceRef: {apiVersion: v1, kind: ConfigMap, name: added}}]}
  apply: succeeds

- title: A Secret and its binding with Flux
  mode: flux
  change:
    Secret/added: {}
    CredentialsBinding/added: {credentialsRef.name: added}
  apply: fails
  report: 'change/dry-run-order'
