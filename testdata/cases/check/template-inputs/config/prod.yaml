release: 1.33.4
