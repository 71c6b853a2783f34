#!/usr/bin/env bash
# Checks or installs the compiler and the CMake that Meseta needs. Debian 12 and 13 have only older versions.
#
# usage: tools/toolchain.sh check              prints nothing if the g++ and the cmake in PATH are new enough
#        tools/toolchain.sh install FOLDER     gets both from conda-forge with micromamba; put FOLDER/bin first in PATH
set -euo pipefail

gcc_version=16
cmake_version=4.4

say() { echo "toolchain: $*" >&2; }
die() {
  say "$*"
  exit 2
}

# Fails with a message unless the first number that the program prints for FLAG is at least MINIMUM.
check_version() { # PROGRAM FLAG TITLE MINIMUM
  local path output major minor
  IFS=. read -r major minor <<<"$4"
  if ! path=$(command -v "$1"); then
    say "Meseta needs $3 $4 or newer, but there is no $1 in PATH."
  elif ! output=$("$path" "$2") || [[ ! $output =~ ([0-9]+)([.]([0-9]+))?[.0-9]* ]]; then
    say "Meseta needs $3 $4 or newer, but '$path $2' did not print a version."
  elif ((BASH_REMATCH[1] * 1000 + ${BASH_REMATCH[3]:-0} < major * 1000 + ${minor:-0})); then
    say "Meseta needs $3 $4 or newer, but $path has version ${BASH_REMATCH[0]}."
  else
    return 0
  fi
  return 1
}

check() {
  local status=0
  check_version g++ -dumpversion GCC "$gcc_version" || status=2
  check_version cmake --version CMake "$cmake_version" || status=2
  if [[ $status -ne 0 ]]; then
    say "To get GCC $gcc_version and CMake $cmake_version, install micromamba and run these commands (docs/start/installing.md):"
    # shellcheck disable=SC2016  # The user's shell expands it.
    printf '  %s\n' 'tools/toolchain.sh install ~/meseta-toolchain' 'export PATH=~/meseta-toolchain/bin:$PATH' >&2
  fi
  return "$status"
}

create_environment() { # NAME ARGUMENT...
  CONDA_PKGS_DIRS=$folder/downloads/packages micromamba create --quiet --yes --root-prefix "$folder/downloads" \
    --prefix "$folder/$1" --override-channels --channel conda-forge "${@:2}" >&2
}

# The folder bin is made last, so an installation that was interrupted starts again.
install_tools() {
  local name arch
  if [[ -x $folder/bin/g++ && -e $folder/$mark ]]; then return; fi
  [[ $folder =~ ^[[:alnum:]/._+@-]+$ ]] || die "'$folder': expected a path of letters, digits and the characters /._+@-"
  [[ -e $folder/$mark || -z $(ls -A "$folder" 2>/dev/null) ]] || die "$folder has other files; name a new or empty folder"
  command -v micromamba >/dev/null || die "needs micromamba in PATH to get GCC $gcc_version and CMake $cmake_version"
  case $(uname -m) in
    x86_64) arch=64 ;;
    *) arch=$(uname -m) ;;
  esac
  umask 022
  mkdir -p "$folder"
  touch "$folder/$mark"
  rm -rf "${folder:?}"/{gcc,cmake,downloads,bin.new}
  say "getting GCC $gcc_version and CMake $cmake_version from conda-forge"
  # The compiler searches its own environment for libraries before the system's folders. So that environment has
  # neither conda-forge's glibc nor the libraries that CMake needs, such as OpenSSL.
  create_environment gcc --no-deps {gcc_impl,gxx_impl,libgcc-devel,libstdcxx-devel}"_linux-$arch=$gcc_version" \
    {libgcc,libstdcxx,libgomp,libsanitizer}"=$gcc_version" {binutils,ld}"_impl_linux-$arch"
  create_environment cmake "cmake=$cmake_version"
  # CMake also searches its own environment, where a build must find no headers and no libraries to link.
  rm -rf "$folder"/cmake/{include,lib/{cmake,pkgconfig,*.a,*.so}} "$folder/downloads"
  # GCC's static libraries refer weakly to these functions. Without these flags, a static program cannot start a thread.
  printf '*lib:\n+ %%{static:%s}\n\n' "$(printf ' -u pthread_%s' create join detach once key_create {get,set}specific \
    cond_{wait,signal,broadcast,destroy})" >"$(dirname "$folder"/gcc/lib/gcc/*/*/specs)/conda.specs"

  mkdir "$folder/bin.new"
  for name in g++ c++ gcc cc; do
    # With --sysroot, the compiler uses the system's headers and libraries. The mold of Debian 13 cannot read the linker
    # script with which GCC adds libatomic to each program.
    printf '#!/bin/sh\nexec %s --sysroot=/ -fno-link-libatomic "$@"\n' "$folder"/gcc/bin/*-linux-gnu-"$name" >"$folder/bin.new/$name"
    chmod +x "$folder/bin.new/$name"
  done
  for name in gcc-ar gcc-nm gcc-ranlib gcov gcov-tool; do ln -s "$folder"/gcc/bin/*-linux-gnu-"$name" "$folder/bin.new/$name"; done
  ln -s "$folder"/cmake/bin/{cmake,cpack,ctest} "$folder/bin.new"
  mv -T "$folder/bin.new" "$folder/bin"
  say "installed. To use the tools: export PATH=$folder/bin:\$PATH"
}

if [[ $* == check ]]; then
  check
elif [[ $# -eq 2 && $1 == install && $2 == [!-]* ]]; then
  folder=$(realpath -m "$2")
  mark=.meseta-toolchain # This file says that the folder belongs to this script.
  install_tools
  PATH=$folder/bin:$PATH check 2>/dev/null || die "the tools in $folder are too old or damaged; remove the folder and try again"
else
  die "'$*': expected 'check' or 'install FOLDER'"
fi
