gardener-version: "1.155"
check:
  allow-missing: [templates]
  protect:
    purposes: [production]
  fail-on: [flavorDowngraded, capabilityOmitted, accessRemoved, nodesFail, poolOutage, protectionRemoved]
