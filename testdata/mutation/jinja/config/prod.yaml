purpose: production
sleepy: false
owner: shop
pool:
  size: 3
