name: cpcap
description: Check Gardener CloudProfiles, NamespacedCloudProfiles and Shoots offline
branding:
  icon: check-square
  color: green
inputs:
  command:
    description: "`check`, `lint`, or `auto`, which runs `check` on pull requests and merge queues, and `lint` otherwise"
    default: auto
  paths:
    description: Files, directories and globs for `lint`, one per line. `check` always reads the whole repository
    default: .
  rendered-old:
    description: The output of your own renderer for the base revision, as `[LANDSCAPE=]PATH`, one per line. Selects `check --rendered`
    default: ""
  rendered-new:
    description: The output for the change, with one line for each line of `rendered-old`
    default: ""
  version:
    description: The release to install, such as 2.1.0. Defaults to the action's own revision
    default: ""
  binary:
    description: The path of an installed cpcap, to skip the installation
    default: ""
  format:
    description: "Log format: human or compact (both add annotations), json, github, gitlab, junit or sarif"
    default: human
  fail-level:
    description: "Minimum severity that fails the step: error, warning, note or never. Defaults to the `deny` setting"
    default: ""
  args:
    description: Additional arguments, one per line
    default: ""
  sarif-file:
    description: Also write the findings to this SARIF file
    default: ""
  upload-sarif:
    description: "Upload the findings to code scanning. Requires `security-events: write`, and in a private repository `actions: read`"
    default: "false"
outputs:
  sarif-file:
    description: The path of the SARIF file, if one was written
    value: ${{ steps.lint.outputs.sarif-file }}
  report-file:
    description: The path of the Markdown report of `check`
    value: ${{ steps.lint.outputs.report-file }}
  exit-code:
    description: "The exit code: 0 passed, 1 failed, 2 cpcap could not run"
    value: ${{ steps.lint.outputs.exit-code }}
runs:
  using: composite
  steps:
    - name: Download cpcap
      id: download
      if: ${{ inputs.binary == '' }}
      shell: bash
      env:
        VERSION: ${{ inputs.version }}
        REPOSITORY: ${{ github.action_repository }}
        ACTION_REF: ${{ github.action_ref }}
      # The directory added to PATH does not depend on any input.
      run: | # zizmor: ignore[github-env]
        bin=$RUNNER_TEMP/cpcap/bin
        mkdir -p "$bin"
        echo "$bin" >> "$GITHUB_PATH"
        sha256() { if command -v sha256sum > /dev/null; then sha256sum; else shasum -a 256; fi | cut -d ' ' -f 1; }
        tag=${VERSION:+v${VERSION#v}}
        if [ -z "$tag" ] && [[ $ACTION_REF =~ ^v[0-9]+\.[0-9]+\.[0-9]+ ]]; then
          tag=$ACTION_REF
        fi
        case $RUNNER_OS-$RUNNER_ARCH in
          Linux-X64) target=x86_64-unknown-linux-musl ;;
          Linux-ARM64) target=aarch64-unknown-linux-musl ;;
          macOS-X64) target=x86_64-apple-darwin ;;
          macOS-ARM64) target=aarch64-apple-darwin ;;
          *) target= ;;
        esac
        release=$GITHUB_SERVER_URL/${REPOSITORY:-$GITHUB_REPOSITORY}/releases/download/$tag
        archive=cpcap-$target.tar.gz
        cd "$RUNNER_TEMP/cpcap" || exit
        download() { curl -fsSL --retry 3 -o "$1" "$release/$1"; }
        # A host can answer with its sign-in page, which has no checksums.
        if [ -n "$tag" ] && [ -n "$target" ] && download "$archive" && download SHA256SUMS && grep -qE '^[0-9a-f]{64}  ' SHA256SUMS; then
          if ! grep -qxF "$(sha256 < "$archive")  $archive" SHA256SUMS; then
            echo "::error::The checksum of $archive does not match the release."
            exit 1
          fi
          tar -xzf "$archive" -C "$bin" --strip-components=1 "cpcap-$target/cpcap"
          exit 0
        fi
        echo "::notice::No release archive is available, so cpcap is built from source unless the build is cached."
        if [ -n "$VERSION" ]; then
          origin=$(echo "$release" | sha256)
        else
          # The binary embeds the documentation of its rules.
          origin=$(cd "$GITHUB_ACTION_PATH" && find Cargo.toml Cargo.lock crates src docs -type f -print0 | LC_ALL=C sort -z | xargs -0 cat | sha256)
        fi
        echo "cache-key=cpcap-${ImageOS:-$RUNNER_OS}-$RUNNER_ARCH-$origin" >> "$GITHUB_OUTPUT"
    - name: Restore the build
      id: cache
      if: ${{ steps.download.outputs.cache-key != '' }}
      uses: actions/cache/restore@v6
      with:
        path: ${{ runner.temp }}/cpcap/bin
        key: ${{ steps.download.outputs.cache-key }}
    - name: Build cpcap
      if: ${{ steps.download.outputs.cache-key != '' && steps.cache.outputs.cache-hit != 'true' }}
      shell: bash
      env:
        VERSION: ${{ inputs.version }}
        REPOSITORY: ${{ github.action_repository }}
      run: |
        origin=(--path "$GITHUB_ACTION_PATH")
        if [ -n "$VERSION" ]; then
          origin=(--git "$GITHUB_SERVER_URL/${REPOSITORY:-$GITHUB_REPOSITORY}" --tag "v${VERSION#v}" cpcap)
        fi
        # The checkout is untrusted, and could select a toolchain or configure Cargo.
        cd "$RUNNER_TEMP" || exit
        cargo install --locked --root "$RUNNER_TEMP/cpcap" "${origin[@]}"
    # A separate step, because the automatic save is skipped when the check fails.
    - name: Save the build
      if: ${{ steps.download.outputs.cache-key != '' && steps.cache.outputs.cache-hit != 'true' }}
      uses: actions/cache/save@v6
      with:
        path: ${{ runner.temp }}/cpcap/bin
        key: ${{ steps.download.outputs.cache-key }}
    - name: Run cpcap
      id: lint
      shell: bash
      env:
        COMMAND: ${{ inputs.command }}
        LINT_PATHS: ${{ inputs.paths }}
        RENDERED_OLD: ${{ inputs.rendered-old }}
        RENDERED_NEW: ${{ inputs.rendered-new }}
        BINARY: ${{ inputs.binary }}
        FORMAT: ${{ inputs.format }}
        FAIL_LEVEL: ${{ inputs.fail-level }}
        EXTRA_ARGS: ${{ inputs.args }}
        SARIF_FILE: ${{ inputs.sarif-file }}
        UPLOAD_SARIF: ${{ inputs.upload-sarif }}
        PULL_REQUEST_HEAD: ${{ github.event.pull_request.head.sha }}
      run: |
        cpcap=${BINARY:-$RUNNER_TEMP/cpcap/bin/cpcap}
        annotations=$RUNNER_TEMP/cpcap.annotations
        report=$RUNNER_TEMP/cpcap.md
        extra=()
        while IFS= read -r line; do
          if [ -n "$line" ]; then extra+=("$line"); fi
        done <<< "$EXTRA_ARGS"
        fail() {
          echo "::error::$1" >&2
          echo "exit-code=2" >> "$GITHUB_OUTPUT"
          exit 2
        }
        old=() new=()
        while IFS= read -r line; do
          if [ -n "$line" ]; then old+=("$line"); fi
        done <<< "$RENDERED_OLD"
        while IFS= read -r line; do
          if [ -n "$line" ]; then new+=("$line"); fi
        done <<< "$RENDERED_NEW"
        if [ "${#old[@]}" != "${#new[@]}" ]; then
          fail "rendered-old and rendered-new must have the same number of lines."
        fi
        for index in "${!old[@]}"; do
          extra+=(--rendered "${old[index]}" "${new[index]}")
        done
        is_rendered=false
        if [ "${#old[@]}" != 0 ] || grep -qxF -- --rendered <<< "$EXTRA_ARGS"; then
          if [ "$COMMAND" = lint ] || [ "$LINT_PATHS" != . ]; then
            fail "Rendered output is for check, and cannot be combined with 'command: lint' or paths."
          fi
          COMMAND=check is_rendered=true
        fi
        accepts_args() { "$cpcap" "$1" "${extra[@]}" --help > /dev/null 2>&1; }
        if [ "$COMMAND" = auto ]; then
          COMMAND=lint
          if [ -n "$GITHUB_BASE_REF" ] || [ "$GITHUB_EVENT_NAME" = merge_group ]; then
            COMMAND=check
            if ! accepts_args check && accepts_args lint; then
              fail "A proposed change needs cpcap check, but args or the cpcap version only support lint. Change them, or set 'command: lint' to leave the effect on Shoots unchecked."
            fi
          fi
        fi
        args=(--format "$FORMAT")
        case $FORMAT in
          human|compact) args+=(--format "github=$annotations") ;;
        esac
        if [ -n "$FAIL_LEVEL" ] && [ "$FAIL_LEVEL" != never ]; then
          args+=(--deny "$FAIL_LEVEL")
        fi
        if [ -z "$SARIF_FILE" ] && [ "$UPLOAD_SARIF" = true ]; then
          SARIF_FILE=$RUNNER_TEMP/cpcap.sarif
        fi
        if [ -n "$SARIF_FILE" ]; then
          args+=(--format "sarif=$SARIF_FILE")
        fi
        # Remove the results of an earlier step.
        rm -f -- "$annotations" "$report" ${SARIF_FILE:+"$SARIF_FILE"}
        args+=("${extra[@]}")
        if [ "$is_rendered" = true ]; then
          args+=(--format "markdown=$report")
        elif [ "$COMMAND" = check ]; then
          args+=(--format "markdown=$report")
          if [ "$(git rev-parse --is-shallow-repository)" = true ]; then
            git fetch --quiet --no-tags --unshallow origin '+refs/heads/*:refs/remotes/origin/*' "$(git rev-parse HEAD)" ||
              echo "::warning::Cannot fetch the history. Check out with fetch-depth: 0." >&2
          fi
          event_field() { sed -n "s/.*\"$1\": *\"\([^\"]*\)\".*/\1/p" "$GITHUB_EVENT_PATH" | sed -n 1p; }
          base='' head=''
          case $GITHUB_EVENT_NAME in
            pull_request | pull_request_target) head=${PULL_REQUEST_HEAD:-unknown} ;;
            merge_group) base=$(event_field base_sha) head=$(event_field head_sha) ;;
            push)
              # The default branch is its own merge base, so compare it with its state before the push.
              if [ -f "$GITHUB_EVENT_PATH" ] && [ "$GITHUB_REF" = "refs/heads/$(event_field default_branch)" ]; then
                base=$(event_field before)
              fi
              ;;
          esac
          # A new branch has a previous commit of only zeros.
          if [[ $base =~ ^[0-9a-f]*[1-9a-f][0-9a-f]*$ ]] && ! grep -qE '^--base(=|$)' <<< "$EXTRA_ARGS"; then
            args+=(--base "$base")
          fi
          # A checkout of the base would be compared with itself, and pass.
          if [ -n "$head" ] && ! git merge-base --is-ancestor "$head" HEAD 2> /dev/null; then
            fail "The proposed change is not checked out. Check out its head or merge commit, with fetch-depth: 0."
          fi
        else
          # `check` always renders, so the default branch is read as its pull requests were.
          if ! grep -qxF -- --render <<< "$EXTRA_ARGS"; then
            args+=(--render)
          fi
          args+=(--)
          while IFS= read -r line; do
            if [ -n "$line" ]; then args+=("$line"); fi
          done <<< "$LINT_PATHS"
        fi
        code=0
        "$cpcap" "$COMMAND" "${args[@]}" || code=$?
        if [ -f "$report" ]; then
          cat -- "$report" >> "$GITHUB_STEP_SUMMARY"
          echo "report-file=$report" >> "$GITHUB_OUTPUT"
        fi
        if [ -f "$annotations" ]; then
          cat -- "$annotations"
        fi
        if [ -n "$SARIF_FILE" ] && [ -f "$SARIF_FILE" ]; then
          echo "sarif-file=$SARIF_FILE" >> "$GITHUB_OUTPUT"
        fi
        echo "exit-code=$code" >> "$GITHUB_OUTPUT"
        if [ "$FAIL_LEVEL" = never ] && [ "$code" = 1 ]; then
          code=0
        fi
        exit "$code"
    - name: Upload SARIF
      if: ${{ always() && inputs.upload-sarif == 'true' && steps.lint.outputs.sarif-file != '' }}
      uses: github/codeql-action/upload-sarif@v4
      with:
        sarif_file: ${{ steps.lint.outputs.sarif-file }}
        category: cpcap
