#!/usr/bin/env bash
# shellcheck source=/dev/null
source "$(dirname "$0")/testing.sh"

start_cluster --modules "$MODULES"
expect '@NAME@ started' cat "$WORK/log"
stop_cluster
expect '@NAME@ stopped' cat "$WORK/log"
