# An agent reregistered with its tasks, as the message to shut down was lost with its session.
name: swarm
costs: {profile: none}
duration: 600s
cluster:
  - {name: big, count: 1, resources: "cpus:8;mem:8192", domain: eu/hall-a}
policy: {masters: 3}
frameworks:
  - name: older
    service:
      instances: 1
      task: {resources: "cpus:0.5;mem:128"}
faults:
  - {at: 1ms, kind: crash, master: leader}
  - {at: 413614628762ns, kind: take_down, domain: eu/hall-a, for: 5793879180ns}
  - {at: 417809828551ns, kind: break_sessions, agents: big-0000}
seed: 6375
