# The registry was lost, and agents of the previous release did not know the roles of a framework. Its
# task counted for no quota.
name: swarm
costs: {profile: none}
duration: 20m
cluster:
  - {name: big, count: 2, resources: "cpus:8;mem:8192"}
  - {name: small, count: 1, resources: "cpus:4;mem:4096"}
policy: {masters: 3}
frameworks:
  - name: older
    role: web
    service:
      instances: 1
      task: {resources: "cpus:0.5;mem:128"}
  - name: intruder
    role: web
    service:
      instances: 1
      task: {resources: "cpus:1;mem:64"}
  - name: etl
    batch:
      tasks: 1
      task: {resources: "cpus:1;mem:256"}
      duration: {min: 5ms, max: 6ms}
faults:
  - {at: 6ms, kind: previous_release, agents: big-0001, for: 849812495783ns}
  - {at: 2ms, kind: take_down, agents: big-0000, for: 17ms}
  - {at: 15ms, kind: drain, agents: small, for: 1ms}
  - {at: 745430631967ns, kind: change_quota, framework: intruder, for: 73s, size: 1}
  - {at: 25ms, kind: lose_registry, master: 1}
  - {at: 817055172358ns, kind: lose, agents: small-0000, for: 3020860ns}
seed: 37429
