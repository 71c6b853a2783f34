# What does a guarantee cost?
#
#     build/meseta sweep scenarios/guarantee.yaml --vary policy.quotas.guarantees=cpus:0,cpus:40,cpus:80,cpus:120 \
#       --show 'waiting.p99 for reports' --show 'waiting.mean for etl' --show utilization.cpus
#
# Long batch tasks keep the cluster nearly full. After an hour, people ask for many short reports. A guarantee keeps
# CPUs free for them all the time, so they start at once, and the batch tasks wait longer.
name: guarantee
duration: 3h

cluster:
  - {name: agent, count: 25, resources: "cpus:16;mem:65536"}

policy:
  quotas: [{role: interactive, guarantees: "cpus:80"}]

frameworks:
  - name: etl
    role: batch
    offers: on_demand
    batch:
      tasks: 1000
      task: {resources: "cpus:4;mem:8192"}
      arrivals: {poisson: 12s}
      duration: {lognormal: {median: 18m, sigma: 0.4}}

  - name: reports
    role: interactive
    offers: on_demand
    batch:
      tasks: 40
      task: {resources: "cpus:2;mem:4096"}
      start: 1h
      arrivals: {within: 1m}
      duration: {min: 3m, max: 5m}

goals:
  - violations == 0
  - waiting.p99 < 5s for reports
