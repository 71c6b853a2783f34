#!/usr/bin/env bash
# shellcheck source=/dev/null
source "$(dirname "$0")/testing.sh"

start_cluster --qos-controller @NAME@ --qos-correction-interval-min 100ms \
  --resource-estimator @NAME@_estimator --modules '{"libraries": [{
  "file": "'"$LIBRARY"'",
  "modules": [{"name": "@NAME@"}, {"name": "@NAME@_estimator"}]}]}'
task='{"command": {"value": "while true; do true; done"}, "resources": [
  {"name": "cpus", "type": "SCALAR", "scalar": {"value": 1}, "revocable": {}},
  {"name": "mem", "type": "SCALAR", "scalar": {"value": 32}}]}'
expect 'Evicted: it has used its second' "$MESETA" execute --task "$task"
