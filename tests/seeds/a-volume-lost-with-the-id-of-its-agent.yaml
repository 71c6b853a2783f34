# A volume that was offered, but never made, is made again when its agent has registered with a new id.
namespace: shop
services:
  - name: db
    image: postgres:17
    data: {path: /var/lib/postgresql/data}
cluster:
  - {name: node, count: 3, resources: "cpus:4;mem:8192;disk:200000"}
changes:
  - {at: 10s, kind: scale, service: db, instances: 2}
faults:
  - {at: 1ms, kind: hung_disk, agents: node-0002, for: 33s}
  - {at: 18s, kind: restart, agents: node-0002}
seed: 4504
