{{- range $name, $cluster := .Values.clusters }}
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: {{ $name }}, namespace: argocd}
spec:
  project: default # harmless
  destination: {name: garden, namespace: garden-shop}
  source:
    path: {{ $cluster.path | default "chart" }}
    helm:
      valuesObject:
        name: {{ $name }}
        {{- toYaml $cluster | nindent 8 }}
      parameters:
      - {name: version, value: {{ quote $.Values.version }}}
{{- end }}
