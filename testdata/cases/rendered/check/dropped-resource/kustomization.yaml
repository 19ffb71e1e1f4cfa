resources: [profile.yaml, web.yaml, batch.yaml]
