# What happens to tasks whose agents are disconnected and connected again?
#
#     build/meseta run scenarios/partition.yaml
#     build/meseta run scenarios/partition.yaml --set faults[0].for=1m --set goals=[tasks.lost==0]
#
# Two services fill 100 agents. Ten agents are cut off for ten minutes. After five missed pings of 15 s, they
# are marked unreachable with their 100 tasks. The framework `aware` gets UNREACHABLE for its tasks. `older`
# is not partition-aware and gets LOST. Both submit replacements, which wait because the cluster is full.
#
# Then the agents are connected again, and all their tasks are still running. `aware` is informed at once,
# `older` at its next reconciliation. Neither needs the old tasks, so they are killed, and the replacements
# get their place.
name: partition
duration: 1h

cluster:
  - {name: near, count: 90, resources: "cpus:10;mem:40960", domain: eu/hall-a}
  - {name: far, count: 10, resources: "cpus:10;mem:40960", domain: eu/hall-b}

frameworks:
  - name: aware
    offers: on_demand
    failover_timeout: 1h
    service: {instances: 500, task: {resources: "cpus:1;mem:4096"}}
  - name: older
    offers: on_demand
    failover_timeout: 1h
    capabilities: []
    service: {instances: 500, task: {resources: "cpus:1;mem:4096"}}

faults:
  - {at: 10m, kind: cut_off, domain: eu/hall-b, for: 10m}

goals:
  - tasks.lost == 100
  - tasks.submitted == 1100
  - tasks.running == 1000
  - violations == 0
