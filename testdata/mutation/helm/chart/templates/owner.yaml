apiVersion: v1
kind: Secret
metadata: {name: owner}
stringData:
  team: {{ .Values.team }}
  token: {{ randAlphaNum 20 | quote }}
