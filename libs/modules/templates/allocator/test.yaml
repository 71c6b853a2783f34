# Does the role `urgent` get the whole cluster while it wants it? With `drf` it gets half.
name: test
duration: 5m

cluster:
  - {name: agent, count: 4, resources: "cpus:4;mem:4096"}

policy:
  allocator: "@NAME@"

frameworks:
  - name: urgent
    role: urgent
    offers: on_demand
    batch: {tasks: 160, task: {resources: "cpus:1;mem:256"}, duration: 10s}
  - name: other
    role: other
    offers: on_demand
    batch: {tasks: 160, task: {resources: "cpus:1;mem:256"}, duration: 10s}

goals:
  - violations == 0
  - waiting.max < 130s for urgent
