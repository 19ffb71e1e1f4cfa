apiVersion: krew.googlecontainertools.github.com/v1alpha2
kind: Plugin
metadata:
  name: cpcap
spec:
  version: {TAG}
  homepage: {REPOSITORY}
  shortDescription: Validate Gardener CloudProfiles and Shoots offline
  description: |
    {DESCRIPTION}.
    It reads manifests and needs no cluster access.
  platforms:
  # Repeated for each platform.
  - selector:
      matchLabels:
        os: {OS}
        arch: {ARCH}
    uri: {REPOSITORY}/releases/download/{TAG}/{ARCHIVE}
    sha256: {SHA256}
    files:
    - from: cpcap-{TARGET}/{BINARY}
      to: .
    - from: cpcap-{TARGET}/LICENSE
      to: .
    - from: cpcap-{TARGET}/THIRD-PARTY-LICENCES.txt
      to: .
    bin: {BINARY}
