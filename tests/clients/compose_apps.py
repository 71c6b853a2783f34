"""Eight applications in the usual shapes of Compose files, their images, and what they answer."""

import dataclasses
import functools
from collections.abc import Callable
from pathlib import Path

import stock_images
from debian_image_test import owned_by
from stock_images import Image


@dataclasses.dataclass
class App:
    files: dict[str, str]
    # A port, a path, and a part of the answer. `{n}` counts the starts, as the data stay. Each is asked until it succeeds.
    answers: list[tuple[int, str, str]]

    def write(self, folder: Path) -> None:
        for name, text in self.files.items():
            (folder / name).parent.mkdir(parents=True, exist_ok=True)
            (folder / name).write_text(text, encoding="utf-8")


def proxy(body: str, before: str = "") -> str:
    return f"{before} server {{ listen 80; {body} }}"


def built(code: str, *files: tuple[object, ...], **config: object) -> Callable[[], Image]:
    """A web app at the port 8000. One that cannot reach its database answers with 500."""
    return lambda: stock_images.php(("app/index.php", b"<?php " + code.encode()), *files, StopSignal="SIGINT",
                                    **{"Cmd": ["php", "-S", "0.0.0.0:8000", "/app/index.php"], **config})


REDIS = "$redis = new Redis(); $redis->connect(getenv('REDIS_HOST') ?: 'redis');"
VOTES = "$db = pg_connect('host=db user=postgres password=postgres'); pg_query($db, 'create table if not exists votes (choice text)');"
WEB = owned_by("www-data") if stock_images.TREE.is_dir() else {}
RECIPES: dict[str, Callable[[], Image]] = {
    "nginx": stock_images.nginx, "postgres": stock_images.postgres, "mariadb": stock_images.mariadb, "redis": stock_images.redis,
    "wordpress:fpm": stock_images.wordpress, "php": lambda: stock_images.php(StopSignal="SIGINT"),
    "forge": built("""[$host, $port] = explode(':', getenv('FORGE__database__HOST'));
        $db = pg_connect("host=$host port=$port user=forge password=forge dbname=forge");
        pg_query($db, 'create table if not exists pushes (n int); insert into pushes values (1)');
        file_put_contents('/var/lib/forge/log', 'x', FILE_APPEND);
        echo trim(file_get_contents('/etc/forge/app.ini')), ' as ', posix_getuid(), ': ',
             pg_fetch_result(pg_query($db, 'select count(*) from pushes'), 0), ' rows, ', filesize('/var/lib/forge/log'), ' files';""",
                   ("var/lib/forge", None, WEB), ("etc/forge", None, WEB), ("etc/forge/app.ini", b"shipped", WEB), User="www-data"),
    "vote": built(REDIS + "$redis->rPush('votes', $_GET['for']); echo 'voted';"),
    "worker": built(REDIS + VOTES + "while (true) if ($vote = $redis->blPop('votes', 1)) pg_insert($db, 'votes', ['choice' => $vote[1]]);",
                    Cmd=["php", "/app/index.php"]),
    "result": built("$db = pg_connect('host=db user=postgres password=postgres');"
                    "$count = pg_fetch_result(pg_query($db, \"select count(*) from votes where choice = 'cats'\"), 0);"
                    "if ($count < $_GET['least']) http_response_code(503); echo \"cats: $count\";"),
    "visits": built(REDIS + "echo getenv('NAME'), ' has visit ', $redis->incr(getenv('NAME'));"),
    "backend": built("""$db = new mysqli('db', 'app', trim(file_get_contents('/run/secrets/db-password')), 'example');
        $db->query('create table if not exists posts (n int)'); $db->query('insert into posts values (1)');
        echo $db->query('select count(*) from posts')->fetch_column(), ' posts';"""),
    "cloud": built("""new mysqli(getenv('MYSQL_HOST'), 'cloud', getenv('MYSQL_PASSWORD'), 'cloud');""" + REDIS + """
        if (!file_exists('/srv/cloud/tick')) http_response_code(503);
        echo file_get_contents('/srv/cloud/version'), ' ', @file_get_contents('/srv/cloud/tick');""", ("srv/cloud/version", b"v7")),
    "site": built("file_put_contents('/srv/media/upload', 'x', FILE_APPEND);"
                  "echo getcwd(), ' as ', posix_getuid(), @touch('/app/new') ? ' writes' : ' reads', touch('/run/new') ? ' and runs' : '';",
                  ("srv/media", None, {"uid": 1000}), ("app/assets/site.css", b"body {}"), ("srv/static/admin.css", b"admin {}")),
}


@functools.cache
def image(name: str) -> Image:
    return RECIPES[name]()


BLOG = Path("docs/examples/blog")
APPS = {
    "blog": App({".env": "PASSWORD=sesame", **{file.name: file.read_text(encoding="utf-8") for file in BLOG.iterdir()}},
                [(8080, "wp-admin/install.php", "WordPress &rsaquo; Installation")]),
    "forge": App({"compose.yaml": """
services:
  forge:
    image: forge
    environment: [FORGE__database__HOST=db:5432]
    restart: always
    volumes: ["git_data:/var/lib/forge", "config:/etc/forge"]
    ports: ["3000:8000"]
  db:
    image: postgres
    environment: [POSTGRES_USER=forge, POSTGRES_PASSWORD=forge, POSTGRES_DB=forge]
    volumes: ["db_data:/var/lib/postgresql/data"]
    expose: [5432]
volumes: {db_data: , git_data: , config: }
"""}, [(3000, "", "shipped as 33: {n} rows, {n} files")]),
    "counter": App({"code/app.php": f"<?php {REDIS} echo 'viewed ', $redis->incr('hits'), ' times';", "compose.yml": """
services:
  redis: {image: redis, command: redis-server --protected-mode no --appendonly yes, volumes: ["hits:/data"], ports: ["6379:6379"]}
  web:
    image: php
    command: php -S 0.0.0.0:8000 app.php
    working_dir: /code
    ports: ["8000:8000"]
    volumes: ["./code:/code"]
    depends_on: [redis]
volumes: {hits: }
"""}, [(8000, "", "viewed {n} times")]),
    "voting": App({"checks/redis.sh": "#!/bin/sh\nredis-cli ping | grep -q PONG", "compose.yaml": """
services:
  vote: {image: vote, ports: ["8081:8000"], networks: [front, back], depends_on: {redis: {condition: service_healthy}}}
  result: {image: result, ports: ["8082:8000"], networks: [front, back], depends_on: {db: {condition: service_healthy}}}
  worker:
    image: worker
    deploy: {replicas: 2}
    restart: always
    networks: [back]
    depends_on: {redis: {condition: service_healthy}, db: {condition: service_healthy}}
  redis:
    image: redis
    volumes: ["./checks:/checks"]
    healthcheck: {test: sh /checks/redis.sh, interval: 1s, start_period: 1m}
    networks: [back]
  db:
    image: postgres
    environment: {POSTGRES_USER: postgres, POSTGRES_PASSWORD: postgres}
    volumes: ["db-data:/var/lib/postgresql/data"]
    healthcheck: {test: [CMD, pg_isready, -h, 127.0.0.1, -U, postgres], interval: 1s, start_period: 2m}
    networks: [back]
volumes: {db-data: }
networks: {front: , back: }
"""}, [(8081, "?for=cats", "voted"), (8082, "?least={n}", "cats: {n}")]),
    "balanced": App({"nginx.conf": proxy("location /1 { proxy_pass http://web1:8000; } location /2 { proxy_pass http://second:8000; }"),
                     "docker-compose.yml": """
x-web: &web {image: visits, restart: on-failure}
services:
  redis: {image: redis}
  web1: {<<: *web, hostname: web1, environment: [NAME=one]}
  web_2: {<<: *web, container_name: second, environment: [NAME=two]}
  nginx: {image: nginx, ports: ["8083:80"], volumes: ["./nginx.conf:/etc/nginx/conf.d/default.conf"], depends_on: [web1, web_2]}
"""}, [(8083, "1", "one has visit 1"), (8083, "2", "two has visit 1"), (8083, "1", "one has visit 2")]),
    "backend": App({"db/password.txt": "sesame\n", "proxy/nginx.conf": proxy("location / { proxy_pass http://backend:8000; }"),
                    "compose.yaml": """
services:
  backend: {image: backend, secrets: [db-password], depends_on: {db: {condition: service_healthy}}}
  db:
    image: mariadb
    healthcheck: {test: [CMD-SHELL, "netstat -ltn | grep -q :3306"], interval: 1s, retries: 5, start_period: 2m}
    secrets: [db-password]
    volumes: ["db-data:/var/lib/mysql"]
    environment: [MARIADB_DATABASE=example, MARIADB_USER=app, MARIADB_PASSWORD_FILE=/run/secrets/db-password]
  proxy:
    image: nginx
    volumes: [{type: bind, source: ./proxy/nginx.conf, target: /etc/nginx/conf.d/default.conf, read_only: true}]
    ports: ["8084:80"]
    depends_on: [backend]
volumes: {db-data: }
secrets: {db-password: {file: db/password.txt}}
"""}, [(8084, "", "{n} posts")]),
    "cloud": App({".env": "WORD=sesame\nPORT=8085", "db.env": "MARIADB_DATABASE=cloud\nMARIADB_USER=cloud", "compose.yaml": """
services:
  nc:
    image: cloud
    ports: ["${PORT:-80}:8000"]
    networks: [redisnet, dbnet]
    volumes: ["nc_data:/srv/cloud"]
    environment: [REDIS_HOST=cache, MYSQL_HOST=sql, "MYSQL_PASSWORD=${WORD:?}"]
  cron:
    image: cloud
    entrypoint: [sh, -c, "printf ticked > /srv/cloud/t; mv /srv/cloud/t /srv/cloud/tick; trap exit INT; sleep 600 & wait"]
    volumes: ["nc_data:/srv/cloud"]
  redis: {image: redis, networks: {redisnet: {aliases: [cache]}}}
  db: {image: mariadb, container_name: sql, networks: [dbnet], env_file: db.env, environment: {MARIADB_PASSWORD: $WORD}}
volumes: {nc_data: }
networks: {dbnet: , redisnet: }
"""}, [(8085, "", "v7 ticked")]),
    "site": App({"nginx.conf": proxy("root /srv; location = / { proxy_pass http://web:8000; }"), "compose.yaml": """
services:
  collect: {image: site, command: cp /app/assets/site.css /srv/static, volumes: ["static:/srv/static"]}
  web:
    image: site
    user: "1000:1000"
    working_dir: /app
    read_only: true
    tmpfs: ["/run:mode=1777"]
    volumes: ["static:/srv/static:ro", "media:/srv/media"]
    depends_on: {collect: {condition: service_completed_successfully}}
  nginx:
    image: nginx
    ports: ["8086:80"]
    volumes: ["static:/srv/static:ro", "media:/srv/media:ro", "./nginx.conf:/etc/nginx/conf.d/default.conf:ro"]
    depends_on: [web]
volumes: {static: , media: }
"""}, [(8086, "", "/app as 1000 reads and runs"), (8086, "static/site.css", "body {{}}"), (8086, "static/admin.css", "admin {{}}"),
       (8086, "media/upload", "x")]),
}
