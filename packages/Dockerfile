# Two images. The default one contains only cpcap, and `ci` adds the programs that `check` runs:
#
#   docker build -f packages/Dockerfile -t cpcap .
#   docker run --rm -v "$PWD:/work:ro" cpcap lint .
#
#   docker build -f packages/Dockerfile --target ci -t cpcap-ci .
#   docker run --rm -v "$PWD:/work:ro" cpcap-ci cpcap check
#
# Releases use prebuilt binaries (BINARY=released, from binaries/amd64 and binaries/arm64).
# Options that write, such as `--fix`, need a mount without `:ro` and `--user "$(id -u):$(id -g)"`.
ARG BINARY=built

FROM rust:1.100-alpine AS built
# Alpine removes old package versions, so they cannot be pinned.
# hadolint ignore=DL3018
RUN apk add --no-cache bash musl-dev python3
WORKDIR /source
COPY . .
RUN mkdir /out && \
    cp "$(tools/build)" /out/cpcap && \
    tools/package licences "$(rustc --print host-tuple)" > /out/THIRD-PARTY-LICENCES.txt

FROM scratch AS released
ARG TARGETARCH
COPY binaries/${TARGETARCH}/cpcap binaries/${TARGETARCH}/THIRD-PARTY-LICENCES.txt /out/

# One of the two stages above.
# hadolint ignore=DL3006
FROM ${BINARY} AS binary

# No entry point, because CI systems start a shell in the image.
FROM alpine:3.22 AS ci
# The checkout belongs to another user, which git rejects by default.
# hadolint ignore=DL3018
RUN apk add --no-cache curl git helm jq kubectl kustomize && \
    git config --system safe.directory '*' && \
    adduser -D -u 65532 cpcap
COPY LICENSE /usr/share/licenses/cpcap/
COPY --from=binary /out/THIRD-PARTY-LICENCES.txt /usr/share/licenses/cpcap/
COPY --from=binary /out/cpcap /usr/local/bin/
USER 65532:65532
WORKDIR /work
CMD ["cpcap", "check"]

FROM scratch AS minimal
COPY LICENSE /LICENSE
COPY --from=binary /out/ /
# An unprivileged user. The ID is numeric because the image has no /etc/passwd.
USER 65532:65532
WORKDIR /work
ENTRYPOINT ["/cpcap"]
