apiVersion: security.gardener.cloud/v1alpha1
kind: CredentialsBinding
metadata:
  name: account
  namespace: garden-shop
provider: {type: example}
credentialsRef: {apiVersion: v1, kind: Secret, name: cloud, namespace: garden-shop}
quotas: [{name: original}]
