rules:
  name: rules
  level: original
