#!/bin/sh
# Runs the compiler. If the unit is cold (MesetaJoin.cmake), it then renames the unit's inline functions and templates.
#
# usage: cold_unit.sh NM OBJCOPY COMMAND...
#
# Each unit has its own copy of these, and the linker keeps the first one that it sees. With equal names, optimised code
# would call the unoptimised std::sort of a cold unit. Variables keep their names, as there must be only one of each.
# The exception is the constant tables of std::visit, through which large variants are copied, moved and destroyed.
#
# If the source is a precompiled header, the names that were changed are kept in HEADER.names, for the units that call its functions.
set -eu
nm=$1 objcopy=$2
shift 2
"$@"

header='' object='' source=''
while [ $# -gt 1 ]; do
  case $1 in
    -include-pch) header=$2 ;;
    -o) object=$2 ;;
    -c) source=$2 ;;
  esac
  shift
done
case $object in *_cold_[0-9]*.cpp.o) ;; *) exit 0 ;; esac

# Only this format tells a thread-local variable from a function: name|value|class|type.
"$nm" --no-sort --format=sysv "$object" >"$object.symbols"
if [ -f "$header.names" ]; then set -- "$header.names"; else set --; fi
# C5 and D5 name the groups of constructors and destructors. The linker keeps one group of each name.
tr -d ' ' <"$object.symbols" | awk -F '|' '
     FILENAME ~ /[.]names$/ { of_header[$0]; next }
     $3 == "V" && $1 ~ /^_ZNSt8__detail9__variant12__gen_vtableI/ { print $1, $1 ".unoptimised"; next }
     $1 ~ /^_Z/ && $4 != "TLS" && ($3 == "W" || $1 in of_header || ($3 ~ /[nNr]/ && $1 ~ /[CD]5/)) { print $1, $1 ".unoptimised" }' \
  "$@" - >"$object.renamed"
"$objcopy" "--redefine-syms=$object.renamed" "$object"
case $source in *.pch) cut -d ' ' -f 1 "$object.renamed" >"$source.names" ;; esac
rm "$object.symbols" "$object.renamed"
