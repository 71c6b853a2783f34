#!/usr/bin/env bash
# Builds this checkout on Debian 13, runs the quick tests, a simulation and a real task there, tests its packages in a clean
# Debian 13, and compares the digests of some scenarios with those of this computer's build/meseta. It needs root and micromamba.
#
# usage: tools/debian13.sh [COMMAND...]     with a command: runs only that on Debian 13
#
# The builds are kept in build-debian13, and the system, which all clones share, in /var/cache/meseta-tests/debian13.
# GCC and CMake are in the folder toolchain beside the system.
# With DEBIAN13_DIR all three are in that folder. Remove the folders to start again; nothing is mounted in them.
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=tools/debian_tree.sh
source tools/debian_tree.sh

folder=$(realpath -m "${DEBIAN13_DIR:-build-debian13}")
tree=/var/cache/meseta-tests/debian13
if [[ -n ${DEBIAN13_DIR:-} ]]; then tree=$folder/root; fi
toolchain=${tree%/*}/toolchain

scenarios=(
  quickstart.yaml
  partition.yaml
  'openb-tight.yaml --set detail=full'
  swf.yaml
  services.yaml
  'swarm.yaml --seed 7'
  'c2m.yaml --set cluster.agent.count=61 --set frameworks.batch.count=10 --set goals=[]'
)

# The first process in the namespaces. The checkout is at /meseta, with builds of its own.
# shellcheck disable=SC2317  # It is called by its name.
enter() { # FOLDER TREE TOOLCHAIN COMMAND...
  local root=$2
  mount --bind "$root" "$root"
  mount --bind . "$root/meseta"
  mount --bind "$1/build" "$root/meseta/build"
  mount --bind "$1/build-first" "$root/meseta/build-first"
  mount --bind "$3" "$root$3"
  mount -t proc proc "$root/proc"
  mount --rbind /dev "$root/dev"
  mount --rbind /sys "$root/sys"
  # After chroot, tasks could get no root folder and tests no user namespace of their own.
  cd "$root"
  pivot_root . .
  umount -l .
  cd /meseta
  # Not with exec: this shell reaps orphans.
  "${@:4}"
  exit
}

on_debian13() { # COMMAND...
  local variables name
  mapfile -t variables < <(proxy_variables)
  for name in JOBS RC_PARAMS CI TERM; do
    if [[ -n ${!name:-} ]]; then variables+=("$name=${!name}"); fi
  done
  "${own_namespaces[@]}" env -i "PATH=$toolchain/bin:/usr/sbin:/usr/bin:/sbin:/bin" HOME=~root LANG=C.UTF-8 \
    PYTHONDONTWRITEBYTECODE=1 "${variables[@]}" \
    bash -ec "$(declare -f enter); enter \"\$@\"" bash "$folder" "$tree" "$toolchain" "$@"
}

digest() { # COMMAND...
  local output status=0
  output=$("$@") || status=$?
  # A missed goal is status 1, and has a digest too.
  [[ $status -le 1 ]] || die "$*: exit status $status"
  grep -E '^digest +[0-9a-f]+' <<<"$output" || die "$*: printed no digest"
}

compare_digests() {
  local scenario words here there differ=0
  for scenario in "${scenarios[@]}"; do
    read -ra words <<<"build/meseta run scenarios/$scenario"
    here=$(digest "${words[@]}")
    there=$(digest on_debian13 "${words[@]}")
    if [[ $here == "$there" ]]; then
      echo "${words[2]}: $here"
    else
      say "${words[*]}: here '$here', but on Debian 13 '$there'"
      differ=1
    fi
  done
  return "$differ"
}

need_root
# One clone at a time, as each may install packages.
mkdir -p "${tree%/*}"
exec {lock}>"$tree.lock"
flock --nonblock "$lock" || { say "waiting for another clone that uses $tree" && flock "$lock"; }
make_tree trixie "$tree"
tools/toolchain.sh install "$toolchain"
mkdir -p build build-first "$folder"/build{,-first} "$tree/meseta" "$tree$toolchain"
chown --reference=. build build-first
cp -L --remove-destination /etc/hosts /etc/resolv.conf "$tree/etc/"
# The checkout may belong to another user than root.
printf '[safe]\n\tdirectory = /meseta\n' >"$tree/etc/gitconfig"

if [[ $# -gt 0 ]]; then
  on_debian13 "$@"
  exit
fi
on_debian13 ./dev run
on_debian13 ./dev test --quick
on_debian13 bash -ec '
  tools/packages.sh default-jdk-headless mmdebstrap
  ./dev build release installable libmesos
  rm -rf build/packages
  cpack --config build/CPackConfig.cmake
  apt-get install --simulate --no-install-recommends ./build/packages/*.deb
  REQUIRE_LINUX=containers MESETA_PACKAGES=build/packages tests/install/runtime_test.py build'
./dev build release meseta >&2
compare_digests
say "it builds, passes the quick tests, runs a task, makes working packages and gives the same digests"
