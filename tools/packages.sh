#!/usr/bin/env bash
# Installs the Debian packages that are missing, under the names that this system has for them.
#
# usage: tools/packages.sh             those for building and testing
#        tools/packages.sh NAME...     these, by their names in Debian 12
#
# If none is missing, it says nothing, and needs neither root nor a network. GCC and CMake come from tools/toolchain.sh.
set -euo pipefail

basic=(
  build-essential ninja-build pkg-config ccache mold git python3 curl dpkg-dev file patchelf
  libboost1.81-dev libboost-program-options1.81-dev libprotobuf-dev protobuf-compiler
  libyaml-cpp-dev libsimdjson-dev libsqlite3-dev libcrypt-dev libjwt-dev libseccomp-dev libre2-dev
  zlib1g-dev libjemalloc-dev libssl-dev openssl libarchive-dev libcurl4-openssl-dev
  ca-certificates libspdlog-dev libnl-route-3-dev libnl-idiag-3-dev libkainjow-mustache-dev
  liblua5.4-dev libjs-dygraphs libgtest-dev libgmock-dev libbenchmark-dev librapidcheck-dev
  libcap-dev libacl1-dev libzookeeper-mt-dev tzdata iproute2 procps
)
new_boost='1\.(8[1-9]|9[0-9]|[1-9][0-9][0-9])'

say() { echo "packages: $*" >&2; }

# Sets `pattern` to the names of the packages that can stand for one, as a regular expression.
find_pattern() { # NAME
  case $1 in
    libboost*1.81-dev) pattern="${1%1.81-dev}$new_boost-dev" ;;
    libsimgrid*) pattern='libsimgrid[0-9.]+(t64)?' ;;
    pkg-config) pattern='pkg-config|pkgconf' ;;
    docker.io) pattern='docker\.io|docker-ce' ;;
    chromium) pattern='chromium|chromium-browser' ;;
    chromium-headless-shell) pattern='chromium-headless-shell|chromium-browser' ;;
    chromium-driver) pattern='chromium-driver|chromium-chromedriver' ;;
    gnuplot-nox) pattern='gnuplot-(nox|qt|x11)' ;;
    nginx-light) pattern='nginx-light|nginx' ;;
    *) pattern=${1//[.+]/[.+]} ;;
  esac
}

is_installed() { # NAME
  local pattern
  find_pattern "$1"
  [[ $installed =~ \ ($pattern)\  ]]
}

# The package that apt has for a name: that of the name itself, or else the first in the order of
# versions. For Boost that is the system's default, if it is new enough.
on_offer() { # NAME
  local pattern names
  find_pattern "$1"
  names=$(grep -xE "$pattern" <<<"$offered") || return 1
  grep -xF "$1" <<<"$names" || sort -V <<<"$names" | sed -n 1p
}

# Sets `chosen` to the packages to install, and `unknown` to the names for which apt has none.
choose() {
  local offered name package boost=''
  offered=$(apt-cache pkgnames 2>/dev/null || true)
  # The parts of Boost must have one version, and another would remove the one that is there.
  if [[ $installed =~ \ libboost($new_boost)-dev\  ]]; then boost=${BASH_REMATCH[1]}; fi
  chosen=() unknown=()
  for name in "${missing[@]}"; do
    if [[ -n $boost && $name == libboost*1.81-dev ]]; then
      chosen+=("${name%1.81-dev}$boost-dev")
    elif package=$(on_offer "$name"); then
      chosen+=("$package")
    else
      unknown+=("$name")
    fi
    # Since Debian 13 the engine's client is a package of its own.
    if [[ $name == docker.io ]] && grep -qxF docker-cli <<<"$offered"; then chosen+=(docker-cli); fi
  done
}

ask_for_root() {
  choose
  say "some are missing, and installing them needs root. Have this run as root, and try again:"
  echo "  apt-get update && apt-get install --no-install-recommends" "${chosen[@]}" "${unknown[@]}" >&2
  exit 2
}

if ! command -v dpkg-query >/dev/null; then
  if [[ $# -gt 0 ]]; then
    say "this system has no dpkg, so it is not checked that it has what Debian calls: $*"
  else
    say "this system has no dpkg, so nothing is installed, and CMake will say what is missing." \
      "The Containerfile has all that is needed (docs/start/installing.md)."
  fi
  exit 0
fi

wanted=("$@")
if [[ $# -eq 0 ]]; then wanted=("${basic[@]}"); fi
# shellcheck disable=SC2016  # dpkg-query's own format, not the shell's.
installed=" $(dpkg-query -W -f '${db:Status-Status} ${Package}\n' | sed -n 's/^installed //p' | tr '\n' ' ')"
missing=()
for name in "${wanted[@]}"; do
  if [[ ! $name =~ ^[a-z0-9][a-z0-9.+-]+$ ]]; then
    say "'$name': expected the name of a package, such as clang-tidy"
    exit 2
  fi
  is_installed "$name" || missing+=("$name")
done
if [[ ${#missing[@]} -eq 0 ]]; then exit 0; fi

apt=(env DEBIAN_FRONTEND=noninteractive apt-get -q)
if [[ $(id -u) -ne 0 ]]; then
  if ! command -v sudo >/dev/null || ! sudo true; then ask_for_root; fi
  apt=(sudo "${apt[@]}")
fi
"${apt[@]}" update >&2 || say "apt could not update all its lists, so it uses those that it has"
choose
if [[ ${#unknown[@]} -gt 0 ]]; then
  say "apt has no package for: ${unknown[*]}. Check the network and the sources of apt" \
    "(Ubuntu needs 'universe'), or use the Containerfile (docs/start/installing.md)."
  exit 2
fi
say "installing ${chosen[*]}"
# Debian 12's default Boost, 1.74, conflicts with 1.81 and is removed by apt where it is installed.
"${apt[@]}" install -y --no-install-recommends "${chosen[@]}" >&2
