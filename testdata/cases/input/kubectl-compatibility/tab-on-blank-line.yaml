apiVersion: v1
kind: ConfigMap
metadata: {name: a}
data:
  a: >- # 1

    	
    x
