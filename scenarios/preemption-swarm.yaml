# Do priorities and loans keep their rules under random faults?
#
#     build/meseta check scenarios/preemption-swarm.yaml --seeds 1..1000
#     build/meseta run scenarios/preemption-swarm.yaml          # without faults
#
# The cluster is full for most of the run. The reports go on after the last fault has healed, so that
# loans must still return. The warnings about `clerk` and `urgent` are intended.
name: preemption-swarm
duration: 10m

cluster:
  - {name: big, count: 2, resources: "cpus:8;mem:8192", domain: eu/hall-a}
  - {name: small, count: 3, resources: "cpus:4;mem:4096", domain: eu/hall-b}

network: {latency: {min: 100us, max: 2ms}, session_breaks_per_hour: 2}

policy:
  masters: 3
  offer_timeout: 1m
  min_allocatable_resources: "cpus:1"
  preemption: true
  preemption_grace_max: 20s
  preemption_agents_max: 3
  quotas:
    - {role: office, guarantees: "cpus:8", lend: true}
    - {role: office/reports, guarantees: "cpus:6", lend: true}
    - {role: prod, limits: "cpus:11", priority: 10, priority_max: 50}
    - {role: prod/urgent, limits: "cpus:6"}
    - {role: lab, guarantees: "cpus:3", priority_max: 5}

frameworks:
  - name: reports              # Calls loans back, also from higher priorities.
    role: office/reports
    offers: on_demand
    failover_timeout: 30m
    grace: 5s
    batch: {tasks: 16, task: {resources: "cpus:3;mem:1024"}, arrivals: {within: 13m}, duration: {min: 20s, max: 80s}}
  - name: clerk                # Has no demand, so `office` lends nothing while it waits.
    role: office/desk
    failover_timeout: 30m
    batch: {tasks: 5, task: {resources: "cpus:1;mem:256"}, arrivals: {within: 10m}, duration: 30s}
  - name: urgent               # Asks for more than the highest priority of its role.
    role: prod/urgent
    offers: on_demand
    priority: 100
    failover_timeout: 30m
    batch: {tasks: 14, task: {resources: "cpus:3;mem:3072"}, arrivals: {within: 10m}, duration: {min: 10s, max: 1m}}
  - name: web                  # Gives way to `urgent` at the limit of `prod`, one task at a time.
    role: prod/web
    offers: on_demand
    checkpoint: true
    failover_timeout: 1h
    grace: 10s
    away_max: 1
    service: {instances: 4, task: {resources: "cpus:1.5;mem:512"}}
  - name: training             # Only its guarantee protects it.
    role: lab
    principal: lab
    offers: on_demand
    checkpoint: true
    failover_timeout: 30m
    grace: 1m
    batch: {tasks: 24, task: {resources: "cpus:1;mem:1024", priority: -1}, arrivals: {within: 5m}, duration: {min: 1m, max: 4m}}
  - name: notebook
    role: lab
    offers: on_demand
    failover_timeout: 30m
    batch: {tasks: 8, task: {resources: "cpus:2;mem:512", priority: 5}, arrivals: {within: 10m}, duration: 40s}
  - name: etl                  # Borrows through ordinary offers, and gets LOST where others get GONE.
    role: batch
    capabilities: []
    failover_timeout: 30m
    grace: 15s
    batch: {tasks: 40, task: {resources: "cpus:1;mem:512"}, duration: {min: 1m, max: 5m}, fail: 5%}
  - name: crawler
    role: batch
    checkpoint: true
    failover_timeout: 30m
    away_max: 2
    batch: {tasks: 16, task: {resources: "cpus:1;mem:256"}, arrivals: {within: 5m}, duration: {min: 2m, max: 4m}}
