#!/bin/sh
# Runs the compiler. If the unit is cold (MesetaJoin.cmake), it then renames the unit's inline functions and templates.
#
# usage: cold_unit.sh NM OBJCOPY COMMAND...
#
# Each unit has its own copy of these, and the linker keeps the first one that it sees. With equal names, optimised code
# would call the unoptimised std::sort of a cold unit. Variables keep their names, as there must be only one of each.
set -eu
nm=$1 objcopy=$2
shift 2
"$@"

while [ "$1" != -o ]; do shift; done
case $2 in
  *_cold_[0-9]*.cpp.o)
    "$nm" --defined-only --portability "$2" >"$2.symbols"
    awk '$2 == "W" && $1 ~ /^_Z/ { print $1, $1 ".unoptimised" }' "$2.symbols" >"$2.names"
    "$objcopy" "--redefine-syms=$2.names" "$2"
    rm "$2.symbols" "$2.names"
    ;;
esac
