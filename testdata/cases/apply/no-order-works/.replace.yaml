apply-mode: replace
