#!/usr/bin/env bash
# Unpacks Debian's package of firewalld for the tests. An installation would turn on the firewall of this computer.
#
# usage: tools/firewalld.sh
set -euo pipefail

home=/var/cache/meseta-tests/firewalld
# shellcheck disable=SC2016  # The format is for dpkg-query, and not for the shell.
version=$(dpkg-query -W -f '${Version}' python3-firewall)
if [[ -e $home/firewalld_${version}_all.deb ]]; then exit 0; fi
rm -rf "$home" "$home.new"
mkdir -p "$home.new"
(cd "$home.new" && apt-get -q -o APT::Sandbox::User=root download "firewalld=$version" && dpkg -x firewalld_*.deb .) >&2
mv "$home.new" "$home"
