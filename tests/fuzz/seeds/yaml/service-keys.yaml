namespace: shop
x-small: &small
  resources: {cpus: 0.5, mem: 256MB}
services:
  - {name: db, image: postgres:17, ports: ["31432:5432"], data: {path: /rows, size: 10GB}}
  - name: web
    <<: *small
    command: [./serve, --all]
    environment: [MODE=fast]
    uses: [db]
    templates: [{file: app.conf, signal: HUP, services: [db]}]
    sidecars: [{name: logs, command: ./ship}]
    update: {canary: 1}
  - {name: exporter, instances: all, command: ./export}
jobs:
  - {name: render, instances: 20, at_once: 2, command: ./render $INDEX}
