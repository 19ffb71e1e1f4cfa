check:
  accept:
  - {risk: flavorDowngraded, reason: the UEFI image is broken}
