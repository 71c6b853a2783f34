# A framework was told that it is removed, but the master's disk lost the record, and its task kept running.
name: swarm-tiny
costs: {profile: none}
duration: 1m
cluster:
  - {name: a, count: 3, resources: "cpus:4;mem:4096"}
  - {name: b, count: 3, resources: "cpus:4;mem:4096"}
network:
  latency: {min: 100us, max: 2ms}
policy: {masters: 3}
frameworks:
  - name: web
    service:
      instances: 1
      task: {resources: "cpus:1;mem:512"}
faults:
  - {at: 0s, kind: reboot, master: leader}
  - {at: 41462439331ns, kind: deaf, master: 1, for: 174ms}
  - {at: 54168190632ns, kind: reboot, master: all}
  - {at: 59534277749ns, kind: clock_ahead, framework: web, size: 7ms}
seed: 1037537
