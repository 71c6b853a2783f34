#!/usr/bin/env bash
# Gets Spark for the tests of libmesos, and prints its folder. Debian has neither Spark nor the jar of Mesos, but
# conda-forge's pyspark has both. A folder that is there is kept, and SPARK_HOME names one of your own.
#
# usage: tools/spark.sh [--where]     --where: only print the folder
set -euo pipefail

die() {
  echo "spark: $*" >&2
  exit 2
}

version=3.5.5
# Outside of the clone and of root's home, as root's tests run Spark as other users.
cache=/var/cache/meseta-tests
if [[ $EUID -ne 0 && ! -d $cache/spark-$version ]]; then cache=${XDG_CACHE_HOME:-${HOME:-}/.cache}/meseta-tests; fi
home=${SPARK_HOME:-$cache/spark-$version}

[[ $# -eq 0 || $* == --where ]] || die "'$*': expected --where or no argument"
if [[ $# -eq 0 && ! -d $home/jars ]]; then
  [[ -z ${SPARK_HOME:-} ]] || die "SPARK_HOME: $home has no folder jars"
  command -v micromamba >/dev/null || die "needs micromamba to get Spark $version. Install it, or set SPARK_HOME to a Spark 3.5"
  umask 022
  mkdir -p "$cache"
  scratch=$(mktemp -d "$cache/new.XXXXXX")
  trap 'rm -rf "$scratch"' EXIT
  echo "spark: getting pyspark $version (311 MB) from conda-forge" >&2
  # Only unpacked: an installation would need conda's Python.
  CONDA_PKGS_DIRS=$scratch/packages micromamba create --quiet --yes --root-prefix "$scratch/root" --prefix "$scratch/unused" \
    --override-channels --channel conda-forge --no-deps --download-only "pyspark==$version" >&2
  unpacked=$(find "$scratch/packages" -type d -path '*/site-packages/pyspark' -print -quit)
  [[ -d $unpacked/jars ]] || die "the package pyspark $version has no folder pyspark/jars"
  chmod -R a+rX,go-w "$unpacked"
  chmod a+x "$unpacked"/bin/*
  mv -T "$unpacked" "$home" || [[ -d $home/jars ]] # Another run was faster.
fi
echo "$home"
