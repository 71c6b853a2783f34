# A paused leader learned of its election after the next one, which was treated as an older epoch.
name: swarm
costs: {profile: none}
duration: 15s
cluster:
  - {name: small, count: 1, resources: "cpus:4;mem:4096"}
policy: {masters: 2}
faults:
  - {at: 0s, kind: pause, master: leader, for: 13s}
seed: 202
