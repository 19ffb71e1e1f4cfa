{{- define "maximum" }}{{ .Values.maximum }}{{ end }}
