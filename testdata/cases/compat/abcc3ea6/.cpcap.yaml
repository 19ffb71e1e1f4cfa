gardener-version: "1.155"
baseline: baseline.json
severity:
  provider/regional-fallback: error
  capability/misspelled-definition: error
  shoot/disabled-addon: note
check:
  protect:
    purposes: [production]
    exposure: true
  accept:
  - {risk: accessOpened, shoots: [garden-shop/web], reason: Moves behind a VPN, until: 2027-01-31}
  - {risk: audienceChanged, shoots: [garden-shop/web], reason: New client}
