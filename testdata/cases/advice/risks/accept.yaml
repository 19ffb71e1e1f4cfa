check:
  protect: {purposes: [production], exposure: true}
  accept:
  - {risk: shootRemoved, shoots: [garden-shop/web], until: 2026-12-31, reason: Approved}
  - {risk: shootHibernated, shoots: [garden-shop/web], until: 2026-12-31, reason: Approved}
  - {risk: accessOpened, shoots: [garden-shop/web], until: 2026-12-31, reason: Approved}
  - {risk: accessRemoved, shoots: [garden-shop/web], until: 2026-12-31, reason: Approved}
  - {risk: audienceChanged, shoots: [garden-shop/web], until: 2026-12-31, reason: Approved}
  - {risk: poolOutage, shoots: [garden-shop/web], until: 2026-12-31, reason: Approved}
  - {risk: protectionRemoved, shoots: [garden-shop/web], until: 2026-12-31, reason: Approved}
  - {risk: poolRemoved, shoots: [garden-shop/web], until: 2026-12-31, reason: Approved}
  - {risk: profileRollout, shoots: [garden-shop/web], until: 2026-12-31, reason: Approved}
  - {risk: nodesReplaced, shoots: [garden-shop/web], until: 2026-12-31, reason: Approved}
