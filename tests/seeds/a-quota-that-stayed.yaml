# An operator removed a quota before it was durable, and did not check the result.
name: swarm-small
costs: {profile: none}
duration: 15s
cluster:
  - {name: b, count: 33, resources: "cpus:4;mem:4096", domain: eu/hall-b}
frameworks:
  - name: web
    role: web
    service:
      instances: 1
      task: {resources: "cpus:2;mem:512"}
faults:
  - {at: 1ms, kind: change_weight, framework: web, for: 11511924456ns, size: 2}
  - {at: 3ms, kind: reformat, agents: b-0032, for: 2ms}
  - {at: 3s, kind: reformat, domain: eu/hall-b, for: 3073880640ns}
  - {at: 14s, kind: change_quota, framework: web, for: 1682272ns, size: 1}
seed: 181
