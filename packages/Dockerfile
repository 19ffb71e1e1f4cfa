# An image that contains only cpcap. Building it from a checkout takes a few minutes:
#
#   docker build -f packages/Dockerfile -t cpcap .
#   docker run --rm -v "$PWD:/work:ro" cpcap lint .
#
# Releases use prebuilt binaries instead (BINARY=released, from binaries/amd64 and binaries/arm64). The image has no git, so
# `cpcap diff --git` does not work; `--fix` and other options that write need a mount without `:ro` and `--user "$(id -u):$(id -g)"`.
ARG BINARY=built

FROM rust:1.95-alpine AS built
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

FROM scratch
COPY LICENSE /LICENSE
COPY --from=binary /out/ /
# An unprivileged user. The ID is numeric because the image has no /etc/passwd.
USER 65532:65532
WORKDIR /work
ENTRYPOINT ["/cpcap"]
