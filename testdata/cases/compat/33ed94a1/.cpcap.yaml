gardener-version: "1.155"
baseline: baseline.json
severity:
  selection/dropped-flavor: error
  selection/omitted-capability: error
  change/unusual-machine-type: note
check:
  protect:
    purposes: [production]
    exposure: true
  accept:
  - {risk: accessOpened, shoots: [web], reason: Moves behind a VPN, until: 2027-01-31}
  - {risk: audienceChanged, shoots: [garden-shop/web], reason: New client}
