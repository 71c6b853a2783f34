# Does a real cluster behave like the simulated one?
#
#     build/meseta run scenarios/laptop.yaml                     # simulated
#     build/meseta run scenarios/laptop.yaml --backend linux     # forty real processes, takes some seconds
#
# The seed decides how long a task runs and whether it fails, so both runs have the same results.
name: laptop

cluster:
  - {name: small, count: 3, resources: "cpus:4;mem:4096", domain: here/shelf}
  - {name: large, count: 1, resources: "cpus:8;mem:8192", domain: here/desk}

frameworks:
  - name: builds
    offers: on_demand
    batch:
      tasks: 30
      task: {resources: "cpus:1;mem:512"}
      arrivals: {within: 2s}
      duration: {min: 100ms, max: 1s}

  - name: tests
    offers: on_demand
    batch:
      tasks: 10
      task: {resources: "cpus:2;mem:1024"}
      duration: {min: 100ms, max: 1s}
      fail: 30%

goals:
  - tasks.finished == 30 for builds
  - tasks.failed == 3 for tests
  - tasks.lost == 0
  - launch_latency.p99 < 10s
  - violations == 0
