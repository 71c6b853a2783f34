# Subscriptions of two processes of a framework arrived in the wrong order, and the framework was removed.
name: swarm
costs: {profile: none}
duration: 300ms
cluster:
  - {name: small, count: 1, resources: "cpus:4;mem:4096"}
policy: {masters: 2}
frameworks:
  - name: web
    service:
      instances: 1
      task: {resources: "cpus:1;mem:512"}
  - name: older
    failover_timeout: 1h
    service:
      instances: 1
      task: {resources: "cpus:0.5;mem:128"}
faults:
  - {at: 1ms, kind: jitter, master: 1, size: 50ms}
  - {at: 100ms, kind: clock_behind, framework: older, for: 5ms, size: 3ms}
seed: 1247
