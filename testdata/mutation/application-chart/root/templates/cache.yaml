apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: cache, namespace: argocd}
spec:
  destination: {name: shop}
  source:
    chart: redis # harmless
    targetRevision: {{ .Values.cacheVersion }}
