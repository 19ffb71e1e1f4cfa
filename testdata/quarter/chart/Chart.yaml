apiVersion: v2
name: cloudprofiles
version: 1.0.0
