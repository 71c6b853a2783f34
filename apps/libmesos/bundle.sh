#!/usr/bin/env bash
# Makes a folder with libmesos.so, each library that it needs but those of glibc, and their copyright notices.
#
# usage: apps/libmesos/bundle.sh LIBRARY FOLDER [STRIP]     STRIP: the program that removes the symbols of LIBRARY and of GCC's libraries
#
# The copies get names of their own, such as libmesos-stdc++.so.6. Under its usual name the loader would take the library
# that the JVM has already loaded or that LD_LIBRARY_PATH offers, and fail if that one is older.
set -euo pipefail
library=$1 folder=$2 strip=${3:-true}
of_glibc='^(ld-linux.*|ld64|lib(c|m|dl|rt|pthread|resolv))[.]so'
of_gcc='lib(stdc[+][+]|gcc_s|atomic)[.]so'
copyright=$(dirname "$0")/../../tools/packaging/debian/copyright

copy_notice() { # FILE NAME
  local package
  package=$(awk -F ': ' -v file="$1" '$2 == file || "/usr" $2 == file { print $1; exit }' <<<"$owners")
  if [[ -n $package && -f /usr/share/doc/${package%%:*}/copyright ]]; then
    {
      # shellcheck disable=SC2016  # dpkg-query's own format.
      dpkg-query --show --showformat 'From the package ${Package} ${Version}, whose source is ${source:Package}.\n\n' "$package"
      cat "/usr/share/doc/${package%%:*}/copyright"
    } >"$new/$2.copyright"
  elif [[ ${1##*/} =~ $of_gcc ]]; then
    # The compiler is not from a package of this system.
    {
      echo "This is ${1##*/}, a runtime library of $(readelf --string-dump=.comment "$1" 2>/dev/null | grep -m 1 -o 'GCC.*' || echo GCC)."
      echo
      sed -n '/^Files: .*libstdc++/,/^$/p' "$copyright" | tail -n +2
    } >"$new/$2.copyright"
  else
    echo "bundle: found no copyright notice for $1. Add it before you pass $folder on." >&2
  fi
}

# Each file needs its own RUNPATH, as that is not inherited. Old versions of patchelf can do only one change at a time.
adopt() { # NAME
  local name names file
  names=$(patchelf --print-needed "$new/$1")
  for name in $names; do
    if [[ $name =~ $of_glibc ]]; then continue; fi
    local own=libmesos-${name#lib}
    patchelf --replace-needed "$name" "$own" "$new/$1"
    if [[ ! -e $new/$own ]]; then
      file=$(realpath -e "$(sed -n "s/^\t$name => \(.*\) (0x.*/\1/p" <<<"$found")")
      install -m 644 "$file" "$new/$own"
      copy_notice "$file" "$own"
      if [[ $name =~ $of_gcc ]]; then "$strip" "$new/$own"; fi
      adopt "$own"
    fi
  done
  patchelf --set-soname "$1" "$new/$1"
  # shellcheck disable=SC2016  # For the loader.
  patchelf --set-rpath '$ORIGIN' "$new/$1"
}

umask 022
export LC_ALL=C
found=$(ldd "$library")
mapfile -t files < <(sed -n 's/^\t.* => \(.*\) (0x.*/\1/p' <<<"$found" | xargs -r -d '\n' realpath -e)
# One search for all, as each reads the lists of all packages. dpkg knows some files of /usr/lib by their path in /lib.
owners=$(dpkg-query --search "${files[@]}" "${files[@]#/usr}" 2>/dev/null || true)
new=$folder.new
rm -rf "$new"
install -D -m 644 "$library" "$new/libmesos.so"
"$strip" "$new/libmesos.so" # First, as strip can damage what patchelf has written.
adopt libmesos.so
install -m 644 "$copyright" "$new/libmesos.so.copyright"
rm -rf "$folder"
mv "$new" "$folder"
