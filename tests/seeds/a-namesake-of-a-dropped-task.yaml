# The update of a task that its agent never stored can be lost, also if a later task of that name is stored.
namespace: shop
services:
  - {name: db, image: postgres:17}
  - name: queue
    data: {path: spool}
    sidecars:
      - {name: backup, command: exec backup}
  - {name: exporter, instances: all, command: exec export}
cluster:
  - {name: node, count: 4, resources: "cpus:4;mem:8192;disk:200000"}
faults:
  - {at: 7m, kind: lose, agents: node-0000, for: 52s}
  - {at: 0s, kind: reboot, master: 0}
  - {at: 0s, kind: split, framework: shop, for: 5ms}
  - {at: 0s, kind: slow_link, framework: shop, for: 4s, size: 121143830ns}
  - {at: 4492088170ns, kind: mute_to_agents, master: leader, for: 1286959490ns}
  - {at: 5915586285ns, kind: deaf, framework: shop, for: 330s}
  - {at: 5s, kind: take_down, agents: node-0002, for: 244s}
  - {at: 321204580858ns, kind: refuse_sessions, master: leader, for: 99s}
  - {at: 324841491068ns, kind: lose, agents: node, for: 1ms}
  - {at: 366s, kind: reuse_names, framework: shop, for: 107185325329ns}
seed: 3627
