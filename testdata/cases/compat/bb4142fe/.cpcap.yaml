gardener-version: "1.155"
baseline: baseline.json
check:
  fail-on: [default, unbootable]
  accept:
  - risk: unbootable
    shoots: [garden-dev/web]
    reason: the pool is being replaced
