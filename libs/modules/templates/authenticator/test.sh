#!/usr/bin/env bash
# shellcheck source=/dev/null
source "$(dirname "$0")/testing.sh"

start_cluster --authenticate-http-readonly --http-authenticators @NAME@ --modules '{"libraries": [{
  "file": "'"$LIBRARY"'",
  "modules": [{"name": "@NAME@", "parameters": [{"key": "ops", "value": "right"}]}]}]}'
"$MESETA" agents --credential '{"principal": "ops", "secret": "right"}'
expect 'wrong password' "$MESETA" agents --credential '{"principal": "ops", "secret": "wrong"}'
