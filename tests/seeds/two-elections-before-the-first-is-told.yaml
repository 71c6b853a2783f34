# A master was elected again before it had learned of its first election, and could not write.
name: swarm
costs: {profile: none}
duration: 12s
cluster:
  - {name: small, count: 1, resources: "cpus:4;mem:4096"}
policy: {masters: 2}
faults:
  - {at: 0s, kind: pause, master: all, for: 11s}
seed: 4601
