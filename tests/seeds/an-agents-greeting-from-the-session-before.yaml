# The same with two sessions of one process.
name: swarm-tiny
costs: {profile: none}
duration: 25ms
cluster:
  - {name: a, count: 3, resources: "cpus:4;mem:4096"}
  - {name: b, count: 3, resources: "cpus:4;mem:4096"}
policy: {masters: 3}
frameworks:
  - name: web
    service:
      instances: 1
      task: {resources: "cpus:1;mem:512"}
  - name: etl
    failover_timeout: 3s
    batch:
      tasks: 21
      task: {resources: "cpus:2;mem:256"}
      duration: {min: 5s, max: 20s}
faults:
  - {at: 35ms, kind: deaf, master: all, for: 2698406ns}
  - {at: 12ms, kind: crash, agents: a-0002}
  - {at: 4s, kind: burst, framework: etl, size: 1}
  - {at: 30575104260ns, kind: jitter, agents: b-0000, for: 9806613378ns, size: 9614569771ns}
  - {at: 34193621798ns, kind: cut_off, master: leader, for: 3ms}
  - {at: 3ms, kind: failing_disk, master: leader, size: 58923 in 1000000}
  - {at: 37546121864ns, kind: maintain, agents: a-0002}
seed: 2300088
