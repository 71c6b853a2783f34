# Does the cluster survive random faults?
#
#     build/meseta check scenarios/swarm.yaml --for 2m       # thousands of seeds, each with its own faults
#     build/meseta check scenarios/swarm.yaml --seeds 17     # one seed
#     build/meseta run scenarios/swarm.yaml                  # without faults
#
# The cluster is small, so that a seed takes milliseconds, but it uses every feature that can fail. Faults
# are added until the end of the duration. Then they are repaired, and the cluster must recover.
# With three masters, a useless leader must hand over while its fault lasts.
name: swarm
duration: 20m

cluster:
  - {name: big, count: 2, resources: "cpus:8;mem:8192;disk:1024", domain: eu/hall-a}
  - {name: small, count: 3, resources: "cpus:4;mem:4096", domain: eu/hall-b}

network: {latency: {min: 100us, max: 2ms}, session_breaks_per_hour: 2}
costs: {receive: 10us, inbox_per_session_max: 200}

policy:
  masters: 3
  offer_timeout: 1m
  roles: [web, batch, data]
  quotas: [{role: web, guarantees: "cpus:4"}]
  # The framework `intruder` may not subscribe, and `etl` may run tasks only as root.
  acls:
    register_frameworks: [{principals: {values: [intruder]}, roles: {type: NONE}}]
    run_tasks:
      - {principals: {values: [etl]}, users: {values: [root]}}
      - {principals: {values: [etl]}, users: {type: NONE}}

frameworks:
  - name: web                  # Its tasks survive restarts of agents and masters.
    role: web
    checkpoint: true
    failover_timeout: 1h
    service: {instances: 6, task: {resources: "cpus:1;mem:512"}}
  - name: older                # Gets LOST where others get UNREACHABLE.
    role: web
    capabilities: []
    failover_timeout: 1h
    service: {instances: 3, task: {resources: "cpus:0.5;mem:128"}}
  - name: asking               # Is offered only what its tasks need.
    role: batch
    offers: on_demand
    failover_timeout: 30m
    batch: {tasks: 15, task: {resources: "cpus:0.5;mem:128"}, arrivals: {within: 15m}, duration: 20s}
  - name: intruder
    role: web
    principal: intruder
    service: {instances: 1, task: {resources: "cpus:1;mem:64"}}
  - name: etl
    count: 2
    role: batch
    principal: etl
    failover_timeout: 30m
    batch:
      tasks: 40
      task: {resources: "cpus:1;mem:256"}
      arrivals: {within: 15m}
      duration: {min: 5s, max: 2m}
      fail: 5%
  - name: keeper               # Creates, uses, resizes and destroys persistent volumes.
    role: data
    checkpoint: true
    failover_timeout: 1h
    policy: volume-churn
  - name: visitor              # The same, but is soon removed, while its tasks still have volumes.
    role: data
    failover_timeout: 10s
    policy: volume-churn
