#!/usr/bin/env bash
# Checks that the same scenario and seed give the same events: with other address layouts, other
# compilers and optimisation levels, under sanitizers, and without the C library's vector code.
#
# usage: tools/determinism.sh [FOLDER...]     default: build and every build-* that has a `rerun`
#
# build/meseta records a history of each scenario. The `rerun` of each folder simulates it again from
# the configuration in the history, compares all events and prints the first one that differs.
# Each `rerun` also runs two scenarios under drawn faults of every kind. Its digests must equal those of build/rerun.
set -euo pipefail
cd "$(dirname "$0")/.."

folders=("$@")
if [ ${#folders[@]} -eq 0 ]; then
  for folder in build build-*; do
    [ -x "$folder/rerun" ] && folders+=("$folder")
  done
fi
[ ${#folders[@]} -gt 0 ] || { echo "determinism: nothing built; run ./dev build" >&2; exit 2; }

scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT

record() { # name, scenario, flags...
  local status=0
  build/meseta run "$2" --history "$scratch/$1.history" "${@:3}" >"$scratch/$1.txt" || status=$?
  [ "$status" -le 1 ] || { echo "determinism: $1: exit status $status" >&2; exit 1; }
  echo "$1: $(tail -n 1 "$scratch/$1.txt")"
}

record quickstart scenarios/quickstart.yaml
record c2m-short scenarios/c2m.yaml --set cluster.agent.count=61 --set frameworks.batch.count=10 --set goals=[]
record rules scenarios/rules.yaml
record openb-tight scenarios/openb-tight.yaml --set detail=full

mkdir "$scratch/faults"
record faults/swarm scenarios/swarm.yaml
# Some kinds of faults are drawn only for services, and one of them only for agents with GPUs.
record faults/shop scenarios/shop.yaml --set 'cluster.node.resources=cpus:4;mem:8192;disk:200000;gpus:2'
build/rerun --faults "$scratch"/faults/*.history >"$scratch/faults/digests"

for folder in "${folders[@]}"; do
  for history in "$scratch"/*.history; do
    name="$(basename "$history" .history)"
    echo "$folder/rerun $name"
    "$folder/rerun" "$history"
  done
  echo "$folder/rerun --faults"
  "$folder/rerun" --faults "$scratch"/faults/*.history | diff "$scratch/faults/digests" - ||
    { echo "determinism: under drawn faults, $folder/rerun fails or differs from build/rerun" >&2; exit 1; }
done
for history in "$scratch"/*.history; do
  setarch -R build/rerun "$history"
  GLIBC_TUNABLES=glibc.cpu.hwcaps=-AVX512F,-AVX2,-FMA,-FMA4 build/rerun "$history"
  build/meseta replay "$history"
done
echo "determinism: the same events everywhere"
