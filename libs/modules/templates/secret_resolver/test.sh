#!/usr/bin/env bash
# shellcheck source=/dev/null
source "$(dirname "$0")/testing.sh"

SECRET_eng_token=sesame start_cluster --modules "$MODULES" --secret-resolver @NAME@
task='{"command": {"value": "printenv TOKEN", "environment": {"variables": [
  {"name": "TOKEN", "type": "SECRET", "secret": {"type": "REFERENCE", "reference": {"name": "token"}}}]}}}'
expect '^sesame$' "$MESETA" execute --role eng --task "$task"
expect 'no such secret' "$MESETA" execute --role sales --task "$task"
