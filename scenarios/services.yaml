# Do these services survive an update, and the loss of a rack?
#
#     build/meseta run scenarios/services.yaml      # on three simulated racks
#     build/meseta check scenarios/services.yaml    # under random faults
#
# `meseta up` runs such a file on a real cluster (docs/services/README.md).
namespace: shop
services:
  - name: web
    instances: 10
    image: nginx
    resources: "cpus:0.5;mem:256"
    ports: [80]
    health: {http: /, interval: 10s}
    spread: rack
    update: {at_once: 2}
    depends_on: [cache]
  - name: cache
    image: redis
    resources: "cpus:1;mem:2048"
    ports: [6379]
    health: {tcp: true, interval: 10s}

jobs:
  - {name: report, image: busybox, command: date, schedule: "*/5 * * * *"}

goals:
  - violations == 0
  - outage.recovery < 2m
