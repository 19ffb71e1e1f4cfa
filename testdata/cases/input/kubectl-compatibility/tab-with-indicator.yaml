apiVersion: v1
kind: ConfigMap
metadata: {name: a}
data:
  a: |2
    	x
