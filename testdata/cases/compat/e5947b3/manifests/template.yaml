{{ if .Values.enabled -}}
apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata:
  name: templated
spec:
  regions:
  - name: {{ .Values.region }}
{{- end }}
