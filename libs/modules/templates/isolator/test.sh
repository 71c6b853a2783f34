#!/usr/bin/env bash
# shellcheck source=/dev/null
source "$(dirname "$0")/testing.sh"

run=("$MESETA" execute --modules "$MODULES" --isolation @NAME@)
expect '^200$' "${run[@]}" --mem 100 --command 'ulimit -n'
expect '^64$' "${run[@]}" --mem 8 --command 'printenv OPEN_FILES_MAX'
