# The registration of an agent's old process arrived after that of the new one, and its tasks were accepted.
name: swarm-tiny
costs: {profile: none}
duration: 1m
cluster:
  - {name: a, count: 2, resources: "cpus:4;mem:4096"}
  - {name: b, count: 2, resources: "cpus:4;mem:4096"}
policy: {masters: 3}
frameworks:
  - name: etl
    batch:
      tasks: 2
      task: {resources: "cpus:2;mem:256"}
      duration: {min: 2ms, max: 20s}
faults:
  - {at: 0s, kind: slow_disk, master: leader, size: 13479293985ns}
  - {at: 3ms, kind: break_late, master: leader}
  - {at: 37324698543ns, kind: jitter, agents: b-0001, for: 12645490588ns, size: 8972417825ns}
  - {at: 44446461676ns, kind: cut_from_peers, agents: b, for: 7059786ns}
  - {at: 52268624730ns, kind: clock_ahead, agents: b, size: 6ms}
seed: 2019565
