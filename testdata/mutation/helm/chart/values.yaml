name: default
version: 1.32.9
maximum: 3
purpose: evaluation
sleeps: false
bedtime: 0 20 * * 1
team: shop # harmless
