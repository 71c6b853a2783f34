#!/usr/bin/env bash
# shellcheck source=/dev/null
source "$(dirname "$0")/testing.sh"

expect '^19$' "$MESETA" execute --modules "$MODULES" --containerizers @NAME@,mesos --command nice
expect '^b$' "$MESETA" execute --modules "$MODULES" --containerizers @NAME@ --env A=b --command 'printenv A'
