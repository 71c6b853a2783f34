# How many agents are needed if a rack is lost?
#
#     build/meseta plan size scenarios/rack-loss.yaml --setting 'cluster.*.count'
#
# Four equal racks run a web service, a database and a stream of batch jobs. After ten minutes one rack
# fails for good. The command finds the number of agents for each rack with which the goals are still met.
#
#     build/meseta plan fit scenarios/rack-loss.yaml --task 'cpus:4;mem:16384'
#     build/meseta plan drain scenarios/rack-loss.yaml --agents 'rack-1-000[0-3]'
name: rack-loss
duration: 30m

cluster:
  - {name: rack-1, count: 20, resources: "cpus:16;mem:65536", domain: eu/hall-a/rack-1}
  - {name: rack-2, count: 20, resources: "cpus:16;mem:65536", domain: eu/hall-a/rack-2}
  - {name: rack-3, count: 20, resources: "cpus:16;mem:65536", domain: eu/hall-b/rack-3}
  - {name: rack-4, count: 20, resources: "cpus:16;mem:65536", domain: eu/hall-b/rack-4}

frameworks:
  - name: web
    role: web
    offers: on_demand
    service: {instances: 120, task: {resources: "cpus:2;mem:4096"}}

  - name: database
    role: data
    offers: on_demand
    service: {instances: 12, task: {resources: "cpus:4;mem:32768"}}

  - name: etl
    role: batch
    offers: on_demand
    batch:
      tasks: 900
      task: {resources: "cpus:4;mem:8192"}
      arrivals: {poisson: 2s}
      duration: {lognormal: {base: 30s, median: 90s, sigma: 0.8}}

faults:
  - {at: 10m, kind: lose, domain: eu/hall-a/rack-1}

# The master needs up to 90 seconds to notice that an agent is lost.
goals:
  - outage.longest < 2m for web
  - outage.longest < 2m for database
  - waiting.p99 < 10s for etl
