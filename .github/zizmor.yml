rules:
  unpinned-uses:
    config:
      policies:
        # Actions are pinned by tag. Before the first release, pin at least those outside `actions` and `github` by commit:
        # `zizmor --fix=all --gh-token TOKEN .github`.
        "*": ref-pin
