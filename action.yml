name: cpcap
description: Check Gardener CloudProfiles, NamespacedCloudProfiles and Shoots offline
branding:
  icon: check-square
  color: green
inputs:
  command:
    description: "`check`, `lint`, or `auto`, which runs `check` on pull requests unless `paths` or `args` is set"
    default: auto
  paths:
    description: Files, directories and globs for `lint`, one per line
    default: .
  version:
    description: The release to install, such as 0.1.0. Defaults to the action's own revision
    default: ""
  binary:
    description: The path of an installed cpcap, to skip the installation
    default: ""
  format:
    description: "Log format: human or compact (both add annotations), json, github, gitlab, junit or sarif"
    default: human
  fail-level:
    description: "Minimum severity that fails the step: error, warning, note or never"
    default: error
  args:
    description: Additional arguments, one per line
    default: ""
  sarif-file:
    description: Also write the findings to this SARIF file
    default: ""
  upload-sarif:
    description: "Upload the findings to code scanning. Requires the `security-events: write` permission"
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
    - name: Install cpcap
      if: ${{ inputs.binary == '' }}
      shell: bash
      env:
        VERSION: ${{ inputs.version }}
        REPOSITORY: ${{ github.action_repository }}
      # The directory added to PATH does not depend on any input.
      run: | # zizmor: ignore[github-env]
        origin=(--path "$GITHUB_ACTION_PATH")
        if [ -n "$VERSION" ]; then
          origin=(--git "$GITHUB_SERVER_URL/${REPOSITORY:-$GITHUB_REPOSITORY}" --tag "v${VERSION#v}" cpcap)
        fi
        cargo install --locked --profile dist --root "$RUNNER_TEMP/cpcap" "${origin[@]}"
        echo "$RUNNER_TEMP/cpcap/bin" >> "$GITHUB_PATH"
    - name: Run cpcap
      id: lint
      shell: bash
      env:
        COMMAND: ${{ inputs.command }}
        LINT_PATHS: ${{ inputs.paths }}
        BINARY: ${{ inputs.binary }}
        FORMAT: ${{ inputs.format }}
        FAIL_LEVEL: ${{ inputs.fail-level }}
        EXTRA_ARGS: ${{ inputs.args }}
        SARIF_FILE: ${{ inputs.sarif-file }}
        UPLOAD_SARIF: ${{ inputs.upload-sarif }}
      run: |
        cpcap=${BINARY:-$RUNNER_TEMP/cpcap/bin/cpcap}
        annotations=$RUNNER_TEMP/cpcap.annotations
        report=$RUNNER_TEMP/cpcap.md
        if [ "$COMMAND" = auto ]; then
          COMMAND=lint
          # `version` or `binary` may select a release that has no `check` command.
          if [ -n "$GITHUB_BASE_REF" ] && [ "$LINT_PATHS" = . ] && [ -z "$EXTRA_ARGS" ] &&
            "$cpcap" check --help > /dev/null 2>&1; then
            COMMAND=check
          fi
        fi
        args=(--format "$FORMAT")
        case $FORMAT in
          human|compact) args+=(--format "github=$annotations") ;;
        esac
        if [ "$FAIL_LEVEL" != never ]; then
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
        while IFS= read -r line; do
          if [ -n "$line" ]; then args+=("$line"); fi
        done <<< "$EXTRA_ARGS"
        if [ "$COMMAND" = check ]; then
          args+=(--format "markdown=$report")
          if [ "$(git rev-parse --is-shallow-repository)" = true ]; then
            git fetch --quiet --no-tags --unshallow origin '+refs/heads/*:refs/remotes/origin/*' "$(git rev-parse HEAD)" ||
              echo "::warning::Cannot fetch the history. Check out with fetch-depth: 0."
          fi
        else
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
