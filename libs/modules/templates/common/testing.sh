#!/usr/bin/env bash
# Functions for test.sh. ctest sets MESETA (the program), MODULES (for --modules) and LIBRARY.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
WORK=$(mktemp -d)
trap 'stop_cluster; rm -rf "$WORK"' EXIT

# start_cluster FLAGS...: starts a master and an agent, which later commands then use.
start_cluster() {
  "$MESETA" local --port 0 --work-dir "$WORK/cluster" "$@" >"$WORK/address" 2>"$WORK/log" &
  cluster=$!
  until MESETA_MASTER=$(grep -so '127.0.0.1:[0-9]*' "$WORK/address"); do
    kill -0 "$cluster" || { cat "$WORK/log" && exit 1; }
    sleep 0.1
  done
  export MESETA_MASTER
}

stop_cluster() {
  if [[ -n ${cluster:-} ]] && kill "$cluster"; then wait "$cluster"; fi
  unset cluster MESETA_MASTER
}

# expect PATTERN COMMAND...: fails unless the command prints a line that matches, within 20 seconds.
expect() {
  local printed
  printed=$(timeout 20 "${@:2}" 2>&1) || true
  grep -Eq -- "$1" <<<"$printed" && return
  printf '%s\n' "${*:2}" "printed: $printed" "expected: $1"
  exit 1
}
