# An update of an agent's old process arrived late, and no sender was found for it.
name: swarm
costs: {profile: none}
duration: 15s
cluster:
  - {name: small, count: 2, resources: "cpus:4;mem:4096"}
policy: {masters: 3}
frameworks:
  - name: web
    checkpoint: true
    service:
      instances: 5
      task: {resources: "cpus:1;mem:512"}
  - name: older
    service:
      instances: 1
      task: {resources: "cpus:0.5;mem:128"}
  - name: etl
    count: 2
    role: batch
    batch:
      tasks: 5
      task: {resources: "cpus:1;mem:256"}
      duration: {min: 5ms, max: 5ms}
faults:
  - {at: 0s, kind: lose, framework: older}
  - {at: 0s, kind: crash, master: all, for: 3ms}
  - {at: 3ms, kind: unseen_tasks, agents: small-0000, for: 23s}
  - {at: 3ms, kind: jitter, framework: etl-0000, size: 11ms}
  - {at: 20s, kind: crash_in_write, agents: small-0000}
seed: 37
