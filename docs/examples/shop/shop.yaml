namespace: shop
services:
  - name: db
    command: ./db.sh
    resources: {cpus: 0.5, mem: 256MB}
    data: {path: rows, size: 1GB}
    secrets: {PGPASSWORD: password.txt}
    ports: [0]
    health: {command: pg_isready -h 127.0.0.1 -p $PORT -U shop -d postgres, interval: 2s}
    constraints: [hostname == node-2]
  - name: web
    instances: 3
    command: ./web.py
    uses: [db]
    environment: {GREETING: hello}
    secrets: {PGPASSWORD: password.txt}
    ports: [0]
    health: {http: /, interval: 1s}
    spread: hostname
    update: {at_once: 3, healthy_for: 1s}
  - name: proxy
    command: exec /usr/sbin/haproxy -W -f proxy.cfg
    templates: [{file: proxy.cfg, signal: USR2}]
    ports: [{host: 31199}]
    health: {tcp: true, interval: 1s}
    update: {unavailable: 1}
