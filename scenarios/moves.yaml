# Does a database ever start on an incomplete or an older copy of its data, while these move?
#
#     build/meseta run scenarios/moves.yaml
#     build/meseta check scenarios/moves.yaml    # under random faults
name: moves
namespace: shop
services:
  - {name: db, command: exec db, data: rows, sidecars: [{name: logs, command: exec ship}]}
  - {name: queue, instances: 3, command: exec queue, data: {path: mail, size: 5GB}}
  - {name: app, image: shop, data: {folders: ["uploads:/srv/uploads"]}}
  - {name: proxy, image: nginx, instances: 2, data: {of: app, folders: ["uploads:/srv/uploads:ro"]}}

duration: 10m
cluster:
  - {name: node, count: 4, resources: "cpus:4;mem:8192;disk:200000"}
changes:
  - {at: 1m, kind: move_data, service: db}
  - {at: 90s, kind: move_data, service: queue, index: 0}
  - {at: 90s, kind: move_data, service: queue, index: 2}
  - {at: 2m, kind: move_data, service: app}
  - {at: 3m, kind: move_data, service: db, to: node-1}
  - {at: 185s, kind: update, service: db}
  - {at: 4m, kind: move_data, service: db, to: node-2}
  - {at: 245s, kind: move_data, service: db, to: node-1}
  - {at: 5m, kind: move_data, service: queue, index: 2}
  - {at: 305s, kind: scale, service: queue, instances: 2}
  - {at: 6m, kind: delete_data, service: queue, index: 2}
  - {at: 7m, kind: move_data, service: db}
  - {at: 8m, kind: move_data, service: app}

goals:
  - violations == 0
