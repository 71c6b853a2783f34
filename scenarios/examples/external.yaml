# Does a framework of your own keep four tasks running under faults? It can be any program that speaks the scheduler API:
#   meseta check scenarios/examples/external.yaml -- python3 docs/examples/python/workers.py {master}
# docs/frameworks/testing.md explains it.
name: external
duration: 5m

cluster:
  - {name: rack, count: 6, resources: "cpus:4;mem:4096"}

policy: {masters: 3}

external:
  tasks:
    - {name: worker, start: 2s}  # Without a duration it runs until it is killed.

goals:
  - external.tasks.running == 4
