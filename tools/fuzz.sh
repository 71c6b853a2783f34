#!/usr/bin/env bash
# Runs one fuzzer of tests/fuzz, and prints what it did or found. `./dev fuzz` builds it first.
#
#     tools/fuzz.sh NAME SECONDS
set -euo pipefail
name=$1 seconds=$2
program=build-second/tests/fuzz/$name out=build/fuzz/$name

# The corpus stays, so the next run continues with it.
mkdir -p "$out/corpus"
case $name in
  json | protobuf) cp tests/fuzz/seeds/calls/* "$out/corpus" ;;
  yaml) cp scenarios/*.yaml tests/fuzz/seeds/yaml/* "$out/corpus" ;;
  traces) cp scenarios/traces/*.{csv,json,swf} tests/clients/sacct/* "$out/corpus" ;;
  *) cp "tests/fuzz/seeds/$name"/* "$out/corpus" ;;
esac

TIMEFORMAT='cpu: %U %S'
if ! { time UBSAN_OPTIONS=print_stacktrace=1 "$program" "$out/corpus" -max_total_time="$seconds" -max_len=4096 \
  -timeout=30 -verbosity=0 -print_funcs=0 -print_final_stats=1 -artifact_prefix="$out/"; } 2>"$out/log"; then
  tail -n 100 "$out/log"
  echo "$name: FAILED; to repeat it: $program $(sed -n 's/.*Test unit written to //p' "$out/log")"
  exit 1
fi
awk -v name="$name" '/^stat::number_of_executed_units/ { inputs = $2 } /^cpu: / { cpu = $2 + $3 }
  END { printf "%s: no findings in %d inputs, %d s of CPU time\n", name, inputs, cpu }' "$out/log"
