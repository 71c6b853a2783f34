#!/usr/bin/env bash
# Measures all figures of docs/reference/performance.md, one after the other. bench/README.md has the methods.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

measure() { # NAME [FLAGS]
  printf '\n== ./dev bench %s\n' "$*"
  ./dev bench "$@" || failed+=("$1")
}

failed=()
echo "$(sed -n 's/^model name\s*: //p' /proc/cpuinfo | head -n 1), $(nproc) cores, load $(cut -d ' ' -f 1 /proc/loadavg)"
measure nomad --instances 500
measure traffic --rounds 9 --seconds 0.4
measure protocols --rounds 3
measure stores --only failover --rounds 3 --timeouts 1
measure scale --rest 10 --span 2000
measure simulator --only c2m --rounds 1
measure peers --only cluster --rounds 1
measure kubernetes
measure growth ${BEFORE:+--before "$BEFORE"}
measure routers --only-leader
echo
echo "It took $SECONDS s.${failed[*]:+ Not measured: ${failed[*]}}"
[[ ${#failed[@]} -eq 0 ]]
