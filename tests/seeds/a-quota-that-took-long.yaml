# An operator removed a quota while a blocked disk delayed its record, and checked the result only once.
name: swarm-tiny
costs: {profile: none}
duration: 1m
cluster:
  - {name: b, count: 1, resources: "cpus:4;mem:4096"}
frameworks:
  - name: etl
    role: batch
    batch:
      tasks: 12
      task: {resources: "cpus:2;mem:256"}
      duration: {min: 5s, max: 20s}
faults:
  - {at: 25886479368ns, kind: hung_disk, master: leader, for: 32551915492ns}
  - {at: 47529932149ns, kind: change_quota, framework: etl, for: 2633402ns, size: 1}
seed: 5081153
