"""Images that behave as those of Docker Hub with the same names, made of Debian's programs (tools/debian_servers.sh)."""

import functools
import io
import json
import re
import subprocess
import tarfile
from pathlib import Path

from debian_image_test import PATH, TREE, owned_by
from images import ARCHITECTURE, BUSYBOX, digest, layer

NGINX = b"""daemon off; user www-data; error_log /dev/stderr; pid /run/nginx.pid; events {}
http { include mime.types; access_log off; include conf.d/*.conf; }
"""
POSTGRES = b"""#!/bin/sh -e
if [ "$(id -u)" = 0 ]; then chown postgres "$PGDATA"; chmod 700 "$PGDATA"; exec su postgres -s /bin/sh -c 'exec /start "$@"' -- - "$@"; fi
export PATH=/usr/local/pgsql:$PATH
if [ ! -s "$PGDATA/PG_VERSION" ]; then
  echo "${POSTGRES_PASSWORD:-$(cat "$POSTGRES_PASSWORD_FILE")}" > /run/password
  initdb --no-sync -U "${POSTGRES_USER:-postgres}" --pwfile /run/password > /dev/null
  echo "host all all all scram-sha-256" >> "$PGDATA/pg_hba.conf"
  [ -z "$POSTGRES_DB" ] || echo "create database $POSTGRES_DB" | postgres --single -F postgres > /dev/null
fi
exec "$@" -F -h '*' -k ''
"""
MARIADB = b"""#!/bin/sh -e
small="--no-defaults --user=www-data --datadir=/var/lib/mysql --innodb-log-file-size=4M --innodb-buffer-pool-size=16M"
if [ ! -d /var/lib/mysql/mysql ]; then
  chown www-data /var/lib/mysql
  { echo "create database mysql;"; echo "use mysql;"; echo "set @auth_root_socket=NULL;"
    cat /usr/share/m*/m*_system_tables.sql /usr/share/m*/m*_system_tables_data.sql
    echo "flush privileges;"; echo "create database $MARIADB_DATABASE;"
    echo "grant all on *.* to '$MARIADB_USER'@'%' identified by '${MARIADB_PASSWORD:-$(cat "$MARIADB_PASSWORD_FILE")}';"
  } | "$@" $small --bootstrap --skip-grant-tables
fi
exec "$@" $small --socket=/run/socket --skip-name-resolve
"""
WORDPRESS = b"""#!/bin/sh -e
if [ ! -e wp-config.php ]; then
  cp -a /opt/wordpress/usr/share/wordpress/. .
  cat > wp-config.php <<'END'
<?php foreach (['HOST', 'USER', 'PASSWORD', 'NAME'] as $key) define("DB_$key", getenv("WORDPRESS_DB_$key"));
$table_prefix = 'wp_';
require_once ABSPATH . 'wp-settings.php';
END
fi
exec "$@"
"""
FPM = b"[global]\nerror_log = /dev/stderr\n[www]\nuser = www-data\nlisten = 9000\nclear_env = no\npm = static\npm.max_children = 2\n"
EXTENSIONS = ("mysqlnd", "mysqli", "pgsql", "igbinary", "redis", "ctype", "posix")
LINK = tarfile.SYMTYPE


@functools.cache
def digest_of(data: bytes) -> str:
    return str(digest(data))


class Image:
    """As that of images.py, but no registry gets it, so nothing is compressed."""

    def __init__(self, *layers: bytes, **config: object) -> None:
        self.layers = layers
        self.config = json.dumps({"architecture": ARCHITECTURE, "os": "linux", "config": config,
                                  "rootfs": {"type": "layers", "diff_ids": list(map(digest_of, layers))}}).encode()


def found(pattern: str) -> str:
    return "/" + str(next(TREE.glob(pattern)).relative_to(TREE))


def from_tree(programs: list[str], *folders: str) -> bytes:
    """A layer with these programs, their libraries, and the folders."""
    needs = subprocess.check_output(["chroot", TREE, "ldd", *programs], text=True)
    paths = sorted({*programs, *re.findall(r"\s(/\S+) \(0x", needs)})
    reals = subprocess.check_output(["chroot", TREE, "realpath", *paths], text=True).split()
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode="w") as archive:
        for path, real in zip(paths, reals):
            archive.add(TREE / real[1:], path[1:])
        for path in folders:
            archive.add(TREE / path[1:], path[1:], filter=lambda one: None if re.search(r"[.](js|css|map|png)$", one.name) else one)
    return packed.getvalue()


@functools.cache
def base() -> bytes:
    names = subprocess.check_output([BUSYBOX, "--list"], text=True).split()
    return bytes(layer(("bin/busybox", Path(BUSYBOX).read_bytes()),
                       *((name, None, {"mode": 0o1777}) for name in ("tmp", "run")),
                       *((f"bin/{name}", (LINK, "busybox")) for name in names if name != "busybox"),
                       *((f"etc/{name}", (TREE / "etc" / name).read_bytes()) for name in ("passwd", "group"))))


@functools.cache
def php_layer(program: str) -> bytes:
    modules = [found(f"usr/lib/php/*/{name}.so") for name in EXTENSIONS]
    return from_tree([found(program), *modules], "/usr/share/zoneinfo/UTC", "/usr/share/zoneinfo/Etc")


def php(*files: tuple[object, ...], program: str = "usr/bin/php8*", **config: object) -> Image:
    """With `php`, and more files as for layer()."""
    settings = "".join(f"extension={name}\n" for name in EXTENSIONS).encode() + b"display_errors=0\n"
    own = layer(("bin/php", (LINK, found(program))), ("etc/php/php.ini", settings), *files)
    return Image(base(), php_layer(program), own, Env=[f"PATH={PATH}", "PHPRC=/etc/php"], **config)


def nginx() -> Image:
    return Image(base(), from_tree(["/usr/sbin/nginx"], "/etc/nginx/mime.types", "/etc/nginx/fastcgi_params"),
                 layer(("etc/nginx/nginx.conf", NGINX), ("etc/nginx/conf.d", None), ("var/lib/nginx", None)),
                 Env=[f"PATH={PATH}"], Cmd=["nginx"], StopSignal="SIGQUIT")


def postgres() -> Image:
    folder = found("usr/lib/postgresql/*")
    programs = [*(f"{folder}/bin/{name}" for name in ("postgres", "initdb", "pg_isready")),
                *(f"{folder}/lib/{name}.so" for name in ("plpgsql", "dict_snowball"))]
    data = "/var/lib/postgresql/data"
    return Image(base(), from_tree(programs, "/usr/share/postgresql", "/usr/share/zoneinfo/UTC", "/usr/share/zoneinfo/Etc"),
                 layer(("start", POSTGRES), (data[1:], None, owned_by("postgres")), ("usr/local/pgsql", (LINK, folder + "/bin"))),
                 Env=[f"PATH={folder}/bin:{PATH}", f"PGDATA={data}"], Entrypoint=["/start"], Cmd=["postgres"], Volumes={data: {}},
                 StopSignal="SIGINT")


def mariadb() -> Image:
    return Image(base(), from_tree(["/usr/sbin/mariadbd"], str(Path(found("usr/share/m*/english/errmsg.sys")).parents[1])),
                 layer(("start", MARIADB), ("var/lib/mysql", None)),
                 Env=[f"PATH={PATH}"], Entrypoint=["/start"], Cmd=["mariadbd"], Volumes={"/var/lib/mysql": {}})


def redis() -> Image:
    """Debian's server is a link to this program."""
    return Image(base(), from_tree(["/usr/bin/redis-check-rdb", "/usr/bin/redis-cli"]),
                 layer(("bin/redis-server", (LINK, "/usr/bin/redis-check-rdb")), ("data", None)),
                 Env=[f"PATH={PATH}"], Cmd=["redis-server", "--protected-mode", "no"], WorkingDir="/data", Volumes={"/data": {}})


def wordpress() -> Image:
    fpm = php(("start", WORDPRESS), ("etc/fpm.conf", FPM), ("var/www/html", None), program="usr/sbin/php-fpm*")
    return Image(*fpm.layers, from_tree(["/usr/bin/true"], "/opt/wordpress/usr/share/wordpress"), Env=[f"PATH={PATH}", "PHPRC=/etc/php"],
                 Entrypoint=["/start"], Cmd=["php", "-F", "-y", "/etc/fpm.conf"], WorkingDir="/var/www/html", StopSignal="SIGQUIT")
