#!/bin/sh
j2 web.yaml.j2 config/prod.yaml | kubectl apply -f -
