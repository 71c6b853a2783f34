# A restarted framework reconciled a task whose terminal update it had acknowledged, but the agent's disk
# had lost that.
name: swarm-tiny
costs: {profile: none}
duration: 30s
cluster:
  - {name: a, count: 1, resources: "cpus:4;mem:4096"}
  - {name: b, count: 3, resources: "cpus:4;mem:4096"}
policy: {masters: 3}
frameworks:
  - name: web
    checkpoint: true
    failover_timeout: 1s
    service:
      instances: 1
      task: {resources: "cpus:1;mem:512"}
  - name: etl
    batch:
      tasks: 1
      task: {resources: "cpus:2;mem:256"}
      duration: {min: 5ms, max: 5ms}
faults:
  - {at: 0s, kind: failing_disk, agents: a-0000, size: 52135 in 1000000}
  - {at: 0s, kind: burst, framework: web, size: 8}
  - {at: 24446386319ns, kind: crash, framework: web, for: 500ms}
  - {at: 24715557617ns, kind: restart, agents: a-0000}
seed: 5123686
