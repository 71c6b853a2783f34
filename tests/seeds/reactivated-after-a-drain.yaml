# A drained agent was reactivated and still dropped all tasks.
name: swarm
costs: {profile: none}
duration: 3m
cluster:
  - {name: big, count: 1, resources: "cpus:8;mem:8192"}
frameworks:
  - name: web
    service:
      instances: 1
      task: {resources: "cpus:1;mem:512"}
faults:
  - {at: 1m, kind: drain, agents: big-0000, for: 1m}
seed: 1
