# Do tasks wait less if the shortest go first, and does any wait too long? The policy is in
# docs/examples/shortest/main.cpp.
name: shortest
duration: 1h

cluster:
  - {name: rack, count: 4, resources: "cpus:4;mem:4096"}

frameworks:
  - name: etl
    policy: shortest
    parameters: {patience: 10m, promise: 15m}
    failover_timeout: 1h
    batch:
      tasks: 600
      task: {resources: "cpus:1;mem:512"}
      arrivals: {poisson: 3s}
      duration: {exponential: {mean: 1m}}

goals:
  - tasks.finished == 600
  - waiting.p50 < 30s
