# Does the service `app` keep its SLA on a day with three lost machines and a master failover?
# docs/planning/sla.md compares two settings of the masters with it.
name: sla
duration: 24h
cluster:
  - {name: node, count: 6, resources: "cpus:4;mem:8192"}
policy: {masters: 3}
frameworks:
  - {name: app, failover_timeout: 1h, service: {instances: 8, task: {resources: "cpus:2;mem:2048"}}}
faults:
  - {at: 3h, kind: lose, agents: node-0000, for: 2h}
  - {at: 9h, kind: lose, agents: node-0002, for: 2h}
  - {at: 12h, kind: crash, master: leader, for: 10m}
  - {at: 18h, kind: lose, agents: node-0003, for: 2h}
goals:
  - availability >= 99.95% for app from 1m
  - outage.longest < 1m for app
