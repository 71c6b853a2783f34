# A disk lost the acknowledgements of updates, and the repeated updates were treated as new.
name: swarm
costs: {profile: none}
duration: 120s
cluster:
  - {name: big, count: 2, resources: "cpus:8;mem:8192"}
  - {name: small, count: 3, resources: "cpus:4;mem:4096", domain: eu/hall-b}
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
    batch:
      tasks: 1
      task: {resources: "cpus:1;mem:256"}
      arrivals: {within: 28ms}
      duration: {min: 5ms, max: 5ms}
faults:
  - {at: 0s, kind: failing_disk, domain: eu/hall-b, size: 150118 in 1000000}
  - {at: 1ms, kind: ignore_pings, agents: small-0001}
  - {at: 117s, kind: crash_in_write, agents: small-0001}
  - {at: 118s, kind: drain, agents: big-0001}
seed: 5369
