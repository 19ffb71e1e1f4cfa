version: 1.33.1
cacheVersion: 7.0.0 # harmless
clusters:
  api:
    maximum: 4
    purpose: testing
    sleeps: false
    bedtime: 0 20 * * 1
  web:
    path: chart
    maximun: 5
