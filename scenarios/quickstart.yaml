# A first scenario: 100 agents in five racks, three frameworks, and a rack that fails for five minutes.
#
#     build/meseta run scenarios/quickstart.yaml
#
# docs/reference/scenarios.md describes all fields. Any value can be changed on the command line:
#
#     build/meseta run scenarios/quickstart.yaml --set cluster.rack-1.count=5 --set faults[0].at=2m
name: quickstart

# Simulated time. The run itself takes less than a second.
duration: 20m

# The seed of all random choices. The same seed gives the same run.
seed: 1

# Classes of identical agents. `mem` is in MB, `gpus` are whole cards. The domain is the location.
cluster:
  - name: rack-1
    count: 20
    resources: cpus:16;mem:65536
    domain: eu/hall-a/rack-1
  - name: rack-2
    count: 20
    resources: cpus:16;mem:65536
    domain: eu/hall-a/rack-2
  - name: rack-3
    count: 20
    resources: cpus:16;mem:65536
    domain: eu/hall-b/rack-3
  - name: rack-4
    count: 20
    resources: cpus:16;mem:65536
    domain: eu/hall-b/rack-4
  - name: gpu-rack
    count: 20
    resources: cpus:32;mem:131072;gpus:4
    devices: {model: T4}
    domain: eu/hall-b/rack-5

policy:
  # Roles share the cluster. With weight 2, web gets twice the share of the others.
  roles: [web, data, ml]
  weights:
    - {role: web, weight: 2}

frameworks:
  # A service keeps its tasks running. Lost tasks are replaced.
  - name: web
    role: web
    offers: on_demand   # It is offered only what its tasks need. The default is all that is free.
    service:
      instances: 120
      task: {resources: "cpus:2;mem:4096"}

  # A batch has tasks that end. These are submitted at random times, 400 ms apart on average.
  - name: etl
    role: data
    offers: on_demand
    batch:
      tasks: 2000
      task: {resources: "cpus:1;mem:2048"}
      arrivals: {poisson: 400ms}
      duration: {lognormal: {base: 10s, median: 90s, sigma: 0.8}}

  # Tasks that need GPU cards. Most are short, some are long, and 1 % fail.
  - name: training
    role: ml
    offers: on_demand
    batch:
      tasks: 150
      task:
        resources: cpus:4;mem:16384
        cards: 1            # One card for each task,
        card_milli: 500     # but only half of it: two tasks share a card.
        models: [T4]
      arrivals: {within: 10m}
      duration:
        empirical:
          - {value: 1m, weight: 6}
          - {value: 4m, weight: 3}
          - {value: 8m, weight: 1}
      fail: 1%

# After six minutes a rack fails, with its agents and tasks. The master marks the agents unreachable after
# five missed pings of 15 s. After eleven minutes the machines boot again.
faults:
  - {at: 6m, kind: lose, domain: eu/hall-a/rack-2, for: 5m}

# Conditions for the result. If one is missed, `meseta run` exits with status 1.
goals:
  - violations == 0
  - tasks.running_max >= 120
  - launch_latency.p99 < 30s for web
