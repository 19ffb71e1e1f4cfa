#!/bin/sh
set -ae
PURPOSE=production
VERSION=$(cat prod/*.txt)
SIZE=$(awk '/^size/ { print $3 }' prod/*.toml)
envsubst < web.yaml
