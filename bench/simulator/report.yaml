# A run with much to draw, for report.py: each line of its report changes all the time.
name: busy
duration: 100000s

cluster:
  - {name: cpu, count: 200, resources: "cpus:16;mem:65536", domain: a}
  - {name: gpu, count: 56, resources: "cpus:32;mem:131072;gpus:4", domain: b}

frameworks:
  - {name: f1, role: r1, offers: on_demand, batch: {tasks: 50000, task: {resources: "cpus:4;mem:4096"},
     arrivals: {poisson: 2s}, duration: {exponential: {mean: 108s}}}}
  - {name: f2, role: r2, offers: on_demand, batch: {tasks: 50000, task: {resources: "cpus:6;mem:6144"},
     arrivals: {poisson: 2s}, duration: {exponential: {mean: 116s}}}}
  - {name: f3, role: r3, offers: on_demand, batch: {tasks: 50000, task: {resources: "cpus:8;mem:2048"},
     arrivals: {poisson: 2s}, duration: {exponential: {mean: 124s}}}}
  - {name: f4, role: r4, offers: on_demand, batch: {tasks: 50000, task: {resources: "cpus:2;mem:4096", cards: 1, card_milli: 300},
     arrivals: {poisson: 2s}, duration: {exponential: {mean: 132s}}}}
  - {name: f5, role: r5, offers: on_demand, batch: {tasks: 50000, task: {resources: "cpus:4;mem:6144"},
     arrivals: {poisson: 2s}, duration: {exponential: {mean: 140s}}}}
  - {name: f6, role: r6, offers: on_demand, batch: {tasks: 50000, task: {resources: "cpus:6;mem:2048"},
     arrivals: {poisson: 2s}, duration: {exponential: {mean: 148s}}}}
  - {name: f7, role: r7, offers: on_demand, batch: {tasks: 50000, task: {resources: "cpus:8;mem:4096"},
     arrivals: {poisson: 2s}, duration: {exponential: {mean: 156s}}}}
  - {name: f8, role: r8, offers: on_demand, batch: {tasks: 50000, task: {resources: "cpus:2;mem:6144", cards: 1, card_milli: 300},
     arrivals: {poisson: 2s}, duration: {exponential: {mean: 164s}}}}
  - {name: f9, role: r9, offers: on_demand, batch: {tasks: 50000, task: {resources: "cpus:4;mem:2048"},
     arrivals: {poisson: 2s}, duration: {exponential: {mean: 172s}}}}
  - {name: f10, role: r10, offers: on_demand, batch: {tasks: 50000, task: {resources: "cpus:6;mem:4096"},
     arrivals: {poisson: 2s}, duration: {exponential: {mean: 180s}}}}
  - {name: f11, role: r11, offers: on_demand, batch: {tasks: 50000, task: {resources: "cpus:8;mem:6144"},
     arrivals: {poisson: 2s}, duration: {exponential: {mean: 188s}}}}
  - {name: f12, role: r12, offers: on_demand, batch: {tasks: 50000, task: {resources: "cpus:2;mem:2048", cards: 1, card_milli: 300},
     arrivals: {poisson: 2s}, duration: {exponential: {mean: 196s}}}}

faults:
  - {at: 8h, kind: lose, domain: b, for: 10m}
