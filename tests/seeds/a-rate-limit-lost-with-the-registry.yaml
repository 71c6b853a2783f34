# The registry was lost, and agents of the previous release did not know the principal of a framework.
# Its rate limit did not apply after that.
name: swarm
costs: {profile: none}
duration: 30s
cluster:
  - {name: big, count: 1, resources: "cpus:8;mem:8192"}
  - {name: small, count: 2, resources: "cpus:4;mem:4096", domain: eu/hall-b}
policy: {masters: 2}
frameworks:
  - name: web
    service:
      instances: 1
      task: {resources: "cpus:1;mem:512"}
  - name: older
    service:
      instances: 1
      task: {resources: "cpus:0.5;mem:128"}
  - name: intruder
    service:
      instances: 1
      task: {resources: "cpus:1;mem:64"}
  - name: etl
    count: 2
    principal: etl
    batch:
      tasks: 1
      task: {resources: "cpus:1;mem:256"}
      duration: {min: 2ms, max: 6ms}
faults:
  - {at: 0s, kind: change_rate_limit, framework: etl-0000, for: 22s, size: 1}
  - {at: 5ms, kind: previous_release, domain: eu/hall-b, for: 22s}
  - {at: 15ms, kind: lose_registry, master: leader}
seed: 5274
