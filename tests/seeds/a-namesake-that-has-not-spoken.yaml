# A master acknowledged an update of the first of two tasks with the same id before the second had sent any.
name: swarm
costs: {profile: none}
duration: 600s
cluster:
  - {name: big, count: 1, resources: "cpus:8;mem:8192"}
  - {name: small, count: 2, resources: "cpus:4;mem:4096"}
policy: {masters: 2}
frameworks:
  - name: web
    service:
      instances: 1
      task: {resources: "cpus:1;mem:512"}
  - name: etl
    count: 2
    failover_timeout: 180s
    batch:
      tasks: 19
      task: {resources: "cpus:1;mem:256"}
      arrivals: {within: 15m}
      duration: {min: 5ms, max: 2m}
faults:
  - {at: 0s, kind: deaf, framework: etl-0000, for: 15m}
  - {at: 0s, kind: reuse_names, framework: etl-0001}
  - {at: 575766995529ns, kind: cut_from_peers, master: leader}
  - {at: 669129081475ns, kind: reboot, master: leader}
seed: 108168
