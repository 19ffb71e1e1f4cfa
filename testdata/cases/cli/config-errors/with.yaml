with: [missing]
