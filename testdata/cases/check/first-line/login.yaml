apiVersion: v1
kind: ConfigMap
metadata: {name: login, namespace: garden-shop}
data:
  config.yaml: |
    apiVersion: apiserver.config.k8s.io/v1beta1
    kind: AuthenticationConfiguration
    jwt:
    - issuer: {url: "https://login.example.org", audiences: [kubernetes]}
      claimMappings:
        username: {claim: email, prefix: "oidc:"}
