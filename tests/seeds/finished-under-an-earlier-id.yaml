# When a framework restarted with a new id, the tasks of its old id counted as never run.
name: swarm
costs: {profile: none}
duration: 75s
cluster:
  - {name: big, count: 1, resources: "cpus:8;mem:8192"}
  - {name: small, count: 1, resources: "cpus:4;mem:4096"}
policy:
  quotas:
    - {role: web, guarantees: "cpus:4"}
frameworks:
  - name: web
    service:
      instances: 1
      task: {resources: "cpus:1;mem:512"}
  - name: older
    service:
      instances: 1
      task: {resources: "cpus:0.5;mem:128"}
  - name: etl
    count: 2
    batch:
      tasks: 29
      task: {resources: "cpus:1;mem:256"}
      arrivals: {within: 225s}
      duration: {min: 5ms, max: 2m}
faults:
  - {at: 16s, kind: pause, framework: etl-0000, for: 391s}
  - {at: 170229509547ns, kind: reboot, framework: etl-0000}
seed: 894
