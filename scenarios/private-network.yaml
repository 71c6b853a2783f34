# Do names and published ports lead only to healthy instances, while tables reach the agents late or not at all?
#
#     build/meseta run scenarios/private-network.yaml
#     build/meseta check scenarios/private-network.yaml    # under random faults
name: private-network
namespace: blog
private_network: true
services:
  - name: db
    image: postgres:17
    ports: [5432]
    data: /var/lib/postgresql/data
    health: {tcp: true, interval: 30s}
  - name: app
    image: blog
    data: {folders: ["static:/srv/static", "uploads:/srv/uploads"]}
    depends_on: [collect]
  - name: proxy
    instances: 2
    image: nginx
    publish: ["80"]
    data: {of: app, folders: ["static:/srv/static:ro"]}
  - name: api
    instances: 3
    image: api
    ports: [80]
    health: {http: /, interval: 30s}
    sidecars: [{name: logs, command: exec ship}]

jobs:
  - {name: collect, image: blog, retries: 9, data: {of: app, folders: ["static:/srv/static"]}}

duration: 10m
cluster:
  - {name: node, count: 4, resources: "cpus:4;mem:8192;disk:200000"}
changes:
  - {at: 1m, kind: update, service: api}
  - {at: 2m, kind: update, service: proxy}
  - {at: 3m, kind: scale, service: api, instances: 5}
  - {at: 4m, kind: update, service: app}
  - {at: 5m, kind: update, service: db}
  - {at: 6m, kind: scale, service: api, instances: 2}
  - {at: 7m, kind: update, service: api, simulate: fails}
  - {at: 8m, kind: rollback, service: api}

goals:
  - violations == 0
