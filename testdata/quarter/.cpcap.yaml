landscapes:
- name: live
  sources:
  - helm: {chart: chart, values: [live/kubernetes.yaml, live/images.yaml]}
  stored: exports/live.jsonl
- name: canary
  sources:
  - helm: {chart: chart, values: [canary/kubernetes.yaml, canary/images.yaml]}
  stored: exports/canary.jsonl
- name: dev
  sources:
  - helm: {chart: chart, values: [dev/kubernetes.yaml, dev/images.yaml]}
  stored: exports/dev.jsonl
