# A GitLab CI template that runs `cpcap check` on merge requests. Include it, and set the variables
# CPCAP_SOURCE and CPCAP_TAG. See docs/ci.md#gitlab-ci.

workflow:
  rules:
  - if: $CI_COMMIT_REF_PROTECTED == "true" || $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
  - if: $CI_COMMIT_BRANCH && $CI_OPEN_MERGE_REQUESTS && $CI_PIPELINE_SOURCE == "push"
    when: never
  - if: $CI_PIPELINE_SOURCE == "merge_request_event"
  - when: always

variables:
  CPCAP_LIVE: "true"   # "false" allows a check without GARDEN_KUBECONFIG

cpcap:
  image: rust:1.90
  rules:
  - if: $CI_PIPELINE_SOURCE == "merge_request_event"
  variables: &variables
    GIT_DEPTH: "0"
    GIT_SUBMODULE_STRATEGY: recursive
  before_script: &install
  # A merge request could commit these files, or links in their place.
  - rm -f note.md gl-code-quality-report.json
  - |
    : "${CPCAP_SOURCE:?is not set}" "${CPCAP_TAG:?is not set}"
    root=$(mktemp -d) archive=cpcap-$(uname -m)-unknown-linux-musl.tar.gz
    release=$CPCAP_SOURCE/releases/download/$CPCAP_TAG
    saved=$CI_API_V4_URL/projects/$CI_PROJECT_ID/jobs/artifacts/$CI_DEFAULT_BRANCH/raw/cpcap-$CPCAP_TAG.tgz
    cd "$root"; mkdir bin
    download() { curl -fsSL --retry 3 -o "$1" "$release/$1"; }
    if curl -fsSL -o saved.tgz "$saved?job=cpcap-build&job_token=$CI_JOB_TOKEN" && tar -xzf saved.tgz; then
      echo "Using the saved cpcap"
    # A host can answer with its sign-in page, which has no checksums.
    elif download "$archive" && download SHA256SUMS && grep -qE '^[0-9a-f]{64}  ' SHA256SUMS; then
      grep -F "  $archive" SHA256SUMS | sha256sum -c
      tar -xzf "$archive" -C bin --strip-components=1 "${archive%.tar.gz}/cpcap"
    else
      cargo install --locked --root "$root" --git "$CPCAP_SOURCE" --rev "$CPCAP_TAG" cpcap
    fi
    cd "$CI_PROJECT_DIR"
    export PATH=$root/bin:$PATH
  script:
  - |
    names= stored=
    if [ -n "$GARDEN_KUBECONFIG" ]; then
      export KUBECONFIG="$GARDEN_KUBECONFIG"
      command -v jq > /dev/null || { apt-get -qq update && apt-get -qq install jq; }
      # The check itself reports invalid settings.
      names=$(cpcap config --format json | jq -r '.settings.landscapes // [] | select(length > 1) | .[].name') || true
    elif [ "${CPCAP_LIVE:-false}" != false ]; then
      echo "GARDEN_KUBECONFIG is not set. Is the variable protected?"
      exit 2
    fi
    for name in $names; do
      file=$(mktemp -d)/$name.json
      kubectl --context="$name" get cloudprofiles,namespacedcloudprofiles,shoots -A -o json --show-managed-fields > "$file"
      stored="$stored --stored=$name=$file"
    done
  - cpcap check ${stored:-${GARDEN_KUBECONFIG:+--live}} --format human --format markdown=note.md --format gitlab=gl-code-quality-report.json
  after_script:
  - |
    [ -n "$CPCAP_TOKEN" ] || exit 0
    command -v jq > /dev/null || { apt-get -qq update && apt-get -qq install jq; }
    api() { curl -fsS -H "PRIVATE-TOKEN:$CPCAP_TOKEN" "$@"; }
    notes=$CI_API_V4_URL/projects/$CI_MERGE_REQUEST_PROJECT_ID/merge_requests/$CI_MERGE_REQUEST_IID/notes
    marker='<!-- cpcap check -->'
    body=$(mktemp)
    { printf '%s\n\n' "$marker"; cat note.md || echo '❌ Failed: cpcap check did not run. See the job log.'; } > "$body"
    author=$(api "$CI_API_V4_URL/user" | jq -e .id)
    id=
    page=1
    while [ -z "$id" ]; do
      list=$(api "$notes?per_page=100&page=$page")
      [ "$(printf '%s' "$list" | jq length)" -gt 0 ] || break
      id=$(printf '%s' "$list" | jq --argjson author "$author" --arg marker "$marker" \
        'first(.[] | select(.author.id == $author and (.body | startswith($marker))) | .id)')
      page=$((page + 1))
    done
    if [ -n "$id" ]; then
      api -X PUT "$notes/$id" --data-urlencode "body@$body" > /dev/null
    else
      api -X POST "$notes" --data-urlencode "body@$body" > /dev/null
    fi
  artifacts:
    when: always
    reports:
      codequality: gl-code-quality-report.json

# Saves the binary for all merge requests.
cpcap-build:
  image: rust:1.90
  rules:
  - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
  variables: *variables
  before_script: *install
  script:
  - tar -czf "cpcap-$CPCAP_TAG.tgz" -C "$root" bin
  artifacts: {paths: [cpcap-$CPCAP_TAG.tgz], expire_in: 1 week}

# GitLab shows Code Quality findings only if the target branch has a report to compare with. This one
# is empty, because `check` has already compared the two branches.
cpcap-target-report:
  image: alpine:3.22
  rules:
  - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
  variables:
    GIT_STRATEGY: none
  script:
  - echo '[]' > gl-code-quality-report.json
  artifacts:
    expire_in: never
    reports:
      codequality: gl-code-quality-report.json
