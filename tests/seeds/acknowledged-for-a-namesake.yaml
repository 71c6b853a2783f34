# A master acknowledged an update for a framework that has another task with the same id. It forwarded the
# next update, although the framework had not received the first.
name: small
costs: {profile: none}
duration: 6s
cluster:
  - {name: a, count: 50, resources: "cpus:4;mem:4096"}
  - {name: b, count: 50, resources: "cpus:4;mem:4096"}
network:
  latency: {min: 100us, max: 2ms}
policy: {masters: 3}
frameworks:
  - name: web
    service:
      instances: 68
      task: {resources: "cpus:2;mem:512"}
  - name: etl
    batch:
      tasks: 246
      task: {resources: "cpus:2;mem:256"}
      duration: {min: 5s, max: 20s}
faults:
  - {at: 0s, kind: clog, agents: b-0015, for: 10ms}
  - {at: 0s, kind: reuse_names, framework: etl}
  - {at: 1215633861ns, kind: mute, framework: etl, for: 8392561590ns}
  - {at: 18ms, kind: full_disk, master: all, for: 19086584959ns}
  - {at: 2278596457ns, kind: change_weight, framework: etl, size: 2}
  - {at: 2623026955ns, kind: break_sessions, master: leader}
  - {at: 5084258536ns, kind: drain, agents: b-0015}
  - {at: 7210481082ns, kind: reformat, agents: b-0029, for: 1ms}
  - {at: 7789020109ns, kind: cut_from_peers, framework: etl, for: 3081122ns}
  - {at: 8876054493ns, kind: clog, master: leader, for: 17ms}
seed: 21
