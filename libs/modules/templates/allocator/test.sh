#!/usr/bin/env bash
# shellcheck source=/dev/null
source "$(dirname "$0")/testing.sh"

"$MESETA" run test.yaml --modules "$MODULES"
# Under faults, and twice for each seed, which must give the same digest.
"$MESETA" check test.yaml --modules "$MODULES" --seeds 1..10 --out "$WORK"
