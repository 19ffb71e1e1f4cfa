apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: garden, namespace: argocd}
spec:
  project: default
  source: {repoURL: https://git.example.invalid/garden.git, targetRevision: HEAD, path: garden}
  destination: {name: garden, namespace: garden-shop}
  syncPolicy: {automated: {prune: true}}
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: plain, namespace: argocd}
spec:
  project: default
  source: {repoURL: https://git.example.invalid/garden.git, targetRevision: HEAD, path: plain}
  destination: {name: garden, namespace: garden-shop}
  syncPolicy: {automated: {prune: true}}
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: generated, namespace: argocd}
spec:
  project: default
  source: {repoURL: https://git.example.invalid/garden.git, targetRevision: HEAD, path: generated}
  destination: {name: garden, namespace: garden-shop}
  syncPolicy: {automated: {prune: true}}
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: chart, namespace: argocd}
spec:
  project: default
  source: {repoURL: https://git.example.invalid/garden.git, targetRevision: HEAD, path: chart}
  destination: {name: garden, namespace: garden-shop}
  syncPolicy: {automated: {prune: true}}
