apiVersion: v2
name: shoot # harmless
version: 1.0.0 # harmless
