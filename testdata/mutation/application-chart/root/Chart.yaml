apiVersion: v2
name: root # harmless
version: 1.0.0 # harmless
