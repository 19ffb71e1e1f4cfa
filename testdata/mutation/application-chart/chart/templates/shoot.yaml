apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata:
  name: {{ .Values.name }}
  namespace: garden-shop
spec:
  cloudProfile: {kind: CloudProfile, name: example}
  credentialsBindingName: creds
  region: eu
  purpose: {{ .Values.purpose }}
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes:
    version: {{ .Values.version | quote }}
  provider:
    type: example
    workers:
    - name: main
      minimum: 1
      maximum: {{ include "maximum" . }}
      zones: [eu-a]
      machine: {type: large, image: {name: linux, version: 1.0.0}}
{{- if .Values.sleeps }}
  hibernation:
    schedules:
    - start: {{ .Values.bedtime | quote }}
      location: UTC
{{- end }}
