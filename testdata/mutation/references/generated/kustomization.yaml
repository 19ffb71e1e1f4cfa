namespace: garden-shop
namePrefix: shop-
generatorOptions: {disableNameSuffixHash: true}
configMapGenerator:
- files: [config.yaml]
  name: login
