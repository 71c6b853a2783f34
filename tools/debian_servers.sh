#!/usr/bin/env bash
# Makes a Debian with nginx, databases, PHP, WordPress and a JVM in a folder. tests/clients/debian_image_test.py
# and stock_images.py make images of it. It needs root, and keeps a folder that has all of them.
#
# usage: tools/debian_servers.sh [FOLDER]     default: /var/cache/meseta-tests/debian-servers
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=tools/debian_tree.sh
source tools/debian_tree.sh

tree=$(realpath -m "${1:-/var/cache/meseta-tests/debian-servers}")
if [[ -d $tree/opt/wordpress ]]; then exit; fi
need_root
# All clones share it.
mkdir -p "${tree%/*}"
exec {lock}>"$tree.lock"
flock "$lock"
if [[ -d $tree/opt/wordpress ]]; then exit; fi
if [[ -d $tree ]]; then mv -T "$tree" "$tree.base"; fi
make_tree bookworm "$tree.base"
cp -L --remove-destination /etc/hosts /etc/resolv.conf "$tree.base/etc/"
# As in images of PostgreSQL, the entrypoint makes the database.
mkdir -p "$tree.base/etc/postgresql-common/createcluster.d"
echo 'create_main_cluster = false' >"$tree.base/etc/postgresql-common/createcluster.d/none.conf"
mapfile -t proxies < <(proxy_variables)
"${own_namespaces[@]}" env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin DEBIAN_FRONTEND=noninteractive "${proxies[@]}" \
  chroot "$tree.base" sh -ec '
    mount -t proc proc /proc
    apt-get update
    apt-get install -y --no-install-recommends nginx postgresql default-jre-headless \
      mariadb-server-core mariadb-client-core redis-tools php-cli php-fpm php-mysql php-pgsql php-redis
    # Only its files, as it would bring Apache.
    (cd /opt && apt-get download wordpress && dpkg -x wordpress_*.deb /opt/wordpress && rm wordpress_*.deb)
    apt-get clean' >"$tree.log" 2>&1 || die "cannot install the servers: $(tail -n 5 "$tree.log")"
rm -rf "$tree.base"/var/lib/apt/lists/*
mv "$tree.base" "$tree"
