landscapes:
- {name: dev, sources: [{path: dev.yaml}]}
- {name: canary, sources: [{path: canary.yaml}]}
- {name: live, sources: [{path: live.yaml}]}
check:
  promotion-order: [dev, canary, live]
