landscapes:
- {name: dev, sources: [{path: dev.yaml}]}
- {name: live, sources: [{path: live.yaml}]}
check:
  promotion-order: [dev, live]
