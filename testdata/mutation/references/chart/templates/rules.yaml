apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Values.rules.name }}
data:
  level: {{ .Values.rules.level }}
