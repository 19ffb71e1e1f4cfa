gardener-version: "1.155"
baseline: baseline.json
machine-catalog: [skus.json, sizes.csv]
catalog-capabilities:
  firmware: {old: gen1, new: gen2}
severity:
  design/catalog-mismatch: error
