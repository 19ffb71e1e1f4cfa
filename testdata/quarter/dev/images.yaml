gardenlinux:
- version: 1877.8.0
  classification: supported
  aws: {eu-west-1: ami-01877801, us-east-1: ami-01877802}
  azure: example:gardenlinux:greatest:1877.8.0
  gcp: projects/example/global/images/gardenlinux-1877-8-0
  openstack: gardenlinux-1877.8.0
- version: 1592.14.0
  classification: supported
  aws: {eu-west-1: ami-015921401, us-east-1: ami-015921402}
  azure: example:gardenlinux:greatest:1592.14.0
  gcp: projects/example/global/images/gardenlinux-1592-14-0
  openstack: gardenlinux-1592.14.0
- version: 1592.12.0
  classification: deprecated
  expirationDate: "2026-09-30T23:59:59Z"
  aws: {eu-west-1: ami-015921201, us-east-1: ami-015921202}
  azure: example:gardenlinux:greatest:1592.12.0
  gcp: projects/example/global/images/gardenlinux-1592-12-0
  openstack: gardenlinux-1592.12.0
