resources:
- profile.yaml
- web.yaml
