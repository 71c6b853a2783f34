# An instance must leave a volume that is being deleted, also if the service grows again at once.
namespace: shop
services:
  - name: db
    instances: 2
    image: postgres:17
    data: {path: /var/lib/postgresql/data}
changes:
  - {at: 3s, kind: scale, service: db, instances: 1}
  - {at: 3s, kind: delete_data, service: db, index: 1}
  - {at: 4s, kind: scale, service: db, instances: 2}
seed: 11
