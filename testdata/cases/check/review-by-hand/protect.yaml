check:
  protect: {shoots: [garden-shop/web]}
