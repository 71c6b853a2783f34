# How long do one million tasks take on 10,000 machines, if all are submitted at once?
#
#     build/meseta run bench/peers/cluster.yaml
#
# A machine is an agent with room for one task. Messages take a microsecond and released resources
# are offered at once, as in the bare model. compare.py has the same numbers.
name: cluster

cluster:
  - {name: machine, count: 10000, resources: "cpus:1;mem:1024"}

network:
  latency: 1us

costs: {profile: none}   # The bare model has no master.

policy:
  allocation_batch: 0s

frameworks:
  - name: batch
    batch:
      tasks: 1000000
      task: {resources: "cpus:1;mem:1024"}
      start: 10s   # All agents have registered by then.
      duration: {exponential: {mean: 9s}}

goals:
  - violations == 0
