# A framework that was refused launches nothing after a restart either, so its tasks do not wait for room.
name: swarm
costs: {profile: none}
duration: 6s
cluster:
  - {name: small, count: 1, resources: "cpus:4;mem:4096"}
frameworks:
  - name: asking
    batch:
      tasks: 1
      task: {resources: "cpus:0.5;mem:128"}
      arrivals: {within: 4s}
      duration: 2ms
faults:
  - {at: 0s, kind: full_disk, framework: asking, for: 10ms}
  - {at: 4s, kind: crash, framework: asking, for: 5ms}
seed: 12321
