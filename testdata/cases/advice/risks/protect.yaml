check:
  protect: {purposes: [production], exposure: true}
