name: My_Shop
x-app: &app {image: "shop:${TAG:-7}", mem_limit: 1g}
services:
  db:
    image: postgres:17
    command: postgres -c 'search_path=a, "b"'
    environment: {POSTGRES_PASSWORD_FILE: /run/secrets/password, SECURITY_WORD: db}
    secrets: [password]
    expose: [5432]
    volumes: ["rows:/var/lib/postgresql/data", "logs:/logs"]
    healthcheck: {test: [CMD, pg_isready, -d, my shop], interval: 1m30s, retries: 0}
  migrate:
    <<: *app
    entrypoint: [./manage]
    command: migrate $$ALL
  web:
    <<: *app
    cap_add: [NET_ADMIN]
    depends_on:
      db: {condition: service_healthy}
      migrate: {condition: service_completed_successfully}
    environment: [DB_HOST=db, DB_PORT=5432, "URL=postgres://me@db/shop", a.b=c]
    ports: ["127.0.0.1:8080:80", {target: 53, published: 31053, protocol: udp}]
    volumes: [{type: bind, source: ./www, target: /www, read_only: true}]
    deploy:
      replicas: 3
      resources: {reservations: {cpus: "0.5"}}
      placement: {constraints: [node.labels.rack != rack-2, node.role == worker], max_replicas_per_node: 1}
      update_config: {parallelism: 2, failure_action: rollback}
  debug: {image: busybox, profiles: [debug]}
secrets:
  password: {file: password.txt}
volumes: {rows: , logs: }
