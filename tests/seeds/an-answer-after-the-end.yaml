# A late reconciliation reported a finished task as unreachable, and that was taken for its state.
name: swarm
costs: {profile: none}
duration: 600s
cluster:
  - {name: big, count: 1, resources: "cpus:8;mem:8192", domain: eu/hall-a}
policy: {masters: 2}
frameworks:
  - name: etl
    count: 2
    failover_timeout: 180s
    batch:
      tasks: 9
      task: {resources: "cpus:1;mem:256"}
      duration: {min: 2ms, max: 2m}
faults:
  - {at: 7ms, kind: slow_link, framework: etl-0001, size: 8271328058ns}
  - {at: 251356352388ns, kind: mute, framework: etl-0001, for: 130644099455ns}
  - {at: 414590322035ns, kind: restart, master: leader}
  - {at: 464990892470ns, kind: take_down, domain: eu/hall-a}
  - {at: 467264402664ns, kind: take_down, domain: eu/hall-a}
seed: 3007
