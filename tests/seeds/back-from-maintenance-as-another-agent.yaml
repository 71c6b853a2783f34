# An agent that was refused because of maintenance registers later as a new agent.
name: swarm-tiny
costs: {profile: none}
duration: 30s
cluster:
  - {name: a, count: 1, resources: "cpus:4;mem:4096"}
  - {name: b, count: 2, resources: "cpus:4;mem:4096", domain: eu/hall-b}
policy: {masters: 2}
frameworks:
  - name: web
    service:
      instances: 1
      task: {resources: "cpus:1;mem:512"}
  - name: etl
    batch:
      tasks: 5
      task: {resources: "cpus:2;mem:256"}
      duration: {min: 2s, max: 20s}
faults:
  - {at: 0s, kind: slow_link, domain: eu/hall-b, size: 5347456909ns}
  - {at: 19608879117ns, kind: take_down, agents: b-0001, for: 23058723397ns}
  - {at: 23875413096ns, kind: full_disk, master: leader, for: 1s}
  - {at: 26308141994ns, kind: slow_link, master: leader, size: 1ms}
seed: 3059819
