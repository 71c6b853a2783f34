# What does a stream of single tasks cost in a large, nearly empty cluster?
#
#     build/meseta run bench/simulator/arrivals.yaml
#
# With `offers: all`, each arrival revives the framework, which is then offered all 3,000 agents.
name: arrivals
duration: 4m

cluster:
  - {name: agent, count: 3000, resources: "cpus:16;mem:65536"}

frameworks:
  - name: batch
    offers: on_demand
    batch:
      tasks: 12000
      task: {resources: "cpus:1;mem:1024"}
      arrivals: {every: 20ms}
      duration: 1m

goals:
  - violations == 0
