#!/usr/bin/env bash
# shellcheck source=/dev/null
source "$(dirname "$0")/testing.sh"

start_cluster --resources cpus:2 --modules "$MODULES" --resource-estimator @NAME@
task='{"command": {"value": "echo borrowed"}, "resources": [
  {"name": "cpus", "type": "SCALAR", "scalar": {"value": 1}, "revocable": {}},
  {"name": "mem", "type": "SCALAR", "scalar": {"value": 32}}]}'
expect '^borrowed$' "$MESETA" execute --task "$task"
