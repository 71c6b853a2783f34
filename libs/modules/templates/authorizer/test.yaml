# Can only the principal `ops` run tasks as root?
name: test
duration: 2m

cluster:
  - {name: agent, count: 2, resources: "cpus:4;mem:4096"}

frameworks:
  - name: ops
    principal: ops
    user: root
    batch: {tasks: 10, task: {resources: "cpus:1;mem:256"}, duration: 10s}
  - name: guest
    principal: guest
    user: root
    batch: {tasks: 10, task: {resources: "cpus:1;mem:256"}, duration: 10s}

goals:
  - tasks.finished == 10 for ops
  - tasks.finished == 0 for guest
