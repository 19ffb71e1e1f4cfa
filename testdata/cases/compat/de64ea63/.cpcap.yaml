apply-mode: flux
stored: [exports/live.yaml]
check:
  fail-on: [updatesBlocked, unavailable, noArtifact, wrongArchitecture, maintenanceFails, noUpgradePath, consecutiveUpgrades, forcedUpgrade,
    variantChanged, flavorChanged, artifactChanged, shootRenamed, poolRenamed, zoneShrinks, profileRollout, nodesReplaced]
  allow-missing: [profiles, shoots]
  create-only: [templates/**]
  deny-node-replacement: [garden-shop/*]
  accept:
  - {risk: artifactChanged, reason: The image was rebuilt, shoots: [garden-shop/*], until: 2027-01-31}
