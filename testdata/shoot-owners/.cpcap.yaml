landscapes:
- name: garden
  sources:
  - path: clusters/*
stored: live.yaml
check:
  protect: {purposes: [production]}
