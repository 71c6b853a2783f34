# A record that a master wrote before it learned of its re-election was stored under the new epoch.
name: swarm
costs: {profile: none}
duration: 15s
cluster:
  - {name: small, count: 1, resources: "cpus:4;mem:4096"}
policy: {masters: 2}
faults:
  - {at: 0s, kind: pause, master: all, for: 14s}
seed: 3804
