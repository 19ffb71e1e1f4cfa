check:
  fail-on: [flavorChanged, variantChanged]
