# Does a namespace keep its data and its addresses through updates, a canary and the loss of an agent?
#
#     build/meseta run scenarios/shop.yaml
#     build/meseta check scenarios/shop.yaml    # under random faults, also the loss of the registry
name: shop
namespace: shop
services:
  - name: db
    instances: 2
    image: postgres:17
    ports: [5432]
    data: {path: /var/lib/postgresql/data, size: 10GB}
    health: {tcp: true, interval: 30s}
  - name: queue
    command: exec queue --port $PORT
    ports: [0]
    data: {path: spool, size: 1GB}
    before: [{name: repair, command: queue --repair}]
    sidecars: [{name: backup, command: exec backup}]
  - name: web
    instances: 3
    image: shop
    ports: [80]
    uses: [db, queue]
    health: {http: /, interval: 30s}
    sidecars: [{name: logs, command: exec ship}]
    update: {canary: 1}
    priority: -1
  - name: proxy
    image: haproxy
    ports: [80]
    templates: [{file: haproxy.cfg, signal: USR2, services: [web]}]
  - name: monitor
    image: monitor
    uses: [proxy]
    templates: [{file: targets.yaml, services: [web, db]}]
  - {name: exporter, instances: all, command: exec export}

jobs:
  - {name: render, instances: 6, at_once: 2, retries: 9, command: render $INDEX, schedule: "*/15 * * * *", time_zone: UTC}
  - {name: join, depends_on: [render], uses: [db], retries: 9, command: join, sidecars: [{name: logs, command: exec ship}]}

duration: 14m
cluster:
  - {name: node, count: 4, resources: "cpus:4;mem:8192;disk:200000"}
changes:
  - {at: 1m, kind: update, service: db}
  - {at: 2m, kind: update, service: web}
  - {at: 3m, kind: promote, service: web}
  - {at: 4m, kind: update, service: exporter}
  - {at: 4m, kind: update, service: queue}
  - {at: 5m, kind: scale, service: db, instances: 1}
  - {at: 6m, kind: delete_data, service: db, index: 1}
  - {at: 7m, kind: scale, service: db, instances: 3}
  - {at: 8m, kind: update, service: web, simulate: fails}
  - {at: 11m, kind: rollback, service: web, version: 1}
  - {at: 12m, kind: update, service: proxy}

goals:
  - violations == 0
