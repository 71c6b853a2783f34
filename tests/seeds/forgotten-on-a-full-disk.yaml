# An agent with a full disk removed a task and got a new id. Its next process reported that task again.
name: swarm-tiny
costs: {profile: none}
duration: 15ms
cluster:
  - {name: a, count: 1, resources: "cpus:4;mem:4096", domain: eu/hall-a}
frameworks:
  - name: web
    checkpoint: true
    service:
      instances: 1
      task: {resources: "cpus:1;mem:512"}
  - name: etl
    batch:
      tasks: 1
      task: {resources: "cpus:2;mem:256"}
      duration: {min: 5ms, max: 5ms}
faults:
  - {at: 0s, kind: hung_launches, domain: eu/hall-a, for: 465855403ns}
  - {at: 0s, kind: change_weight, framework: web, for: 6069550ns, size: 2}
  - {at: 0s, kind: change_weight, framework: etl, for: 18ms, size: 2}
  - {at: 0s, kind: take_down, agents: a, for: 22ms}
  - {at: 374903520ns, kind: full_disk, agents: a, for: 154475128ns}
  - {at: 3s, kind: lose, domain: eu/hall-a, for: 2ms}
seed: 3060091
