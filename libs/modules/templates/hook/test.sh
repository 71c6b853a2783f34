#!/usr/bin/env bash
# shellcheck source=/dev/null
source "$(dirname "$0")/testing.sh"

start_cluster --modules "$MODULES" --hooks @NAME@
expect '^eng$' "$MESETA" execute --role eng --command 'printenv ACCOUNT'
