{{- range $provider, $profile := .Values.profiles }}
---
apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata:
  name: {{ $provider }}
spec:
  type: {{ $provider }}
  {{- with $.Values.caBundle }}
  caBundle: {{ quote . }}
  {{- end }}
  kubernetes:
    versions:
      {{- toYaml $.Values.kubernetes | nindent 4 }}
  machineImages:
  - name: gardenlinux
    {{- with $.Values.updateStrategy }}
    updateStrategy: {{ . }}
    {{- end }}
    versions:
    {{- range $.Values.gardenlinux }}
    - version: {{ .version }}
      classification: {{ .classification }}
      {{- with .expirationDate }}
      expirationDate: {{ quote . }}
      {{- end }}
      architectures: [amd64]
      cri: [{name: containerd}]
    {{- end }}
  machineTypes:
    {{- toYaml $profile.machineTypes | nindent 2 }}
  regions:
    {{- toYaml $profile.regions | nindent 2 }}
  {{- with $profile.volumeTypes }}
  volumeTypes:
    {{- toYaml . | nindent 2 }}
  {{- end }}
  providerConfig:
    apiVersion: {{ $provider }}.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    {{- with $profile.providerConfig }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
    machineImages:
    - name: gardenlinux
      versions:
      {{- range $.Values.gardenlinux }}
      - version: {{ .version }}
        {{- if eq $provider "aws" }}
        regions:
        {{- range $region, $ami := .aws }}
        - {name: {{ $region }}, ami: {{ $ami }}}
        {{- end }}
        {{- else if eq $provider "azure" }}
        urn: {{ .azure }}
        {{- else if eq $provider "gcp" }}
        image: {{ .gcp }}
        {{- else }}
        image: {{ .openstack }}
        {{- end }}
      {{- end }}
{{- end }}
