# How long does a new leader need to recover the state of a large cluster?
#
#     build/meseta run scenarios/failover-40k.yaml           # Takes two minutes: four million tasks end first.
#
# For a smaller run:
#     --set cluster.agent.count=400 --set frameworks.service.count=1 --set frameworks.history.count=1
#     --set frameworks.launching.count=1 --set frameworks.launching.batch.tasks=2000
#     --set 'goals=[tasks.lost==0]'
#
# Each of 40,000 agents runs ten tasks and remembers about a hundred ended tasks. When the leader crashes,
# a standby becomes the leader. It knows the agents and frameworks from the registry, but no tasks. All
# agents reregister with their tasks and all frameworks reconcile theirs, while new tasks are launched.
name: failover-40k
duration: 10m

cluster:
  - {name: agent, count: 40000, resources: "cpus:16;mem:65536"}

# The goal is about the wall time of the engine, so messages take no simulated time.
costs: {profile: none}

policy:
  masters: 3

# They get all offers, as only that puts equally many tasks on each agent.
frameworks:
  - name: service
    count: 100
    failover_timeout: 1h
    tasks_per_accept_max: 10   # Ten for each agent.
    refuse_seconds: 1h
    service: {instances: 4000, task: {resources: "cpus:1;mem:1024"}}
  - name: history
    count: 100
    failover_timeout: 1h
    batch: {tasks: 40000, task: {resources: "cpus:0.25;mem:128"}, start: 30s, duration: 5s}
  - name: launching            # One task on each agent. When it ends, the next one starts.
    count: 10
    failover_timeout: 1h
    batch: {tasks: 20000, task: {resources: "cpus:6;mem:128"}, start: 2m, duration: 1m}

faults:
  - {at: 4m30s, kind: crash, master: leader}

goals:
  - failover.wall <= 5s
  - failover.reregistered == 40000
  - tasks.lost == 0
  - tasks.running == 400000
  - violations == 0
