# What do placement rules do when a zone is lost? docs/reference/placement.md explains them.
#
#     build/meseta run scenarios/rules.yaml
name: rules
duration: 20m

cluster:
  - {name: a, count: 3, resources: "cpus:8;mem:32768", domain: eu/a, tasks_max: 10}
  - {name: b, count: 3, resources: "cpus:8;mem:32768", domain: eu/b, tasks_max: 10}
  - {name: store, count: 2, resources: "cpus:8;mem:65536", domain: eu/a, labels: {disk: ssd}, taints: [store]}

rules:
  - name: web
    labels: {app: web}
    spread: [{tasks: [app == web], per: zone}]
  - name: db
    labels: {app: db}
    constraints: [disk == ssd]
    tolerations: [store]
    anti_affinity: [{tasks: [app == db], per: hostname}]
  - {name: logs, every_agent: true, tolerations: ["*"]}

budgets:
  - {name: db, tasks: [app == db], away_max: 1}

frameworks:
  - {name: web, rules: web, failover_timeout: 1h, service: {instances: 12, task: {resources: "cpus:1.5;mem:2048"}}}
  - {name: db, rules: db, failover_timeout: 1h, offers: on_demand, service: {instances: 2, task: {resources: "cpus:2;mem:16384"}}}
  - {name: logs, rules: logs, failover_timeout: 1h, service: {instances: 1000, task: {resources: "cpus:0.1;mem:128"}}}

faults:
  - {at: 5m, kind: lose, domain: eu/b, for: 10m}

goals:
  - tasks.pending == 0
  - violations == 0
