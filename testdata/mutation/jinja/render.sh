#!/bin/sh
stage=prod
j2 web.yaml.j2 "config/$stage.yaml"
