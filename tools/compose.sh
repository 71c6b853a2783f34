#!/usr/bin/env bash
# Gets Docker Compose from conda-forge, and prints the path of the program. Debian 12 has only its predecessor.
#
# usage: tools/compose.sh [--where]     --where: only print the path
set -euo pipefail

version=5.5.1
home=/var/cache/meseta-tests/compose-$version
if [[ $* != --where && ! -x $home/bin/docker-compose ]]; then
  micromamba create --quiet --yes --prefix "$home" --override-channels --channel conda-forge "docker-compose==$version" >&2
fi
echo "$home/bin/docker-compose"
