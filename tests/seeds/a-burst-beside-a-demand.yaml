# A misbehaving framework must not spend the offer that its policy has asked for on a task of its own.
name: swarm
costs: {profile: none}
duration: 30ms
cluster:
  - {name: small, count: 1, resources: "cpus:4;mem:4096"}
frameworks:
  - name: asking
    offers: on_demand
    batch:
      tasks: 1
      task: {resources: "cpus:0.5;mem:128"}
      duration: 2ms
faults:
  - {at: 4ms, kind: burst, framework: asking, for: 12ms, size: 1}
seed: 11540
