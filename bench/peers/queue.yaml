# How long do one million jobs wait in a queue with 100 servers (M/M/100, 90% load)?
#
#     build/meseta run bench/peers/queue.yaml
#
# A server is an agent with room for one task. Messages take a microsecond and released resources
# are offered at once, as in the bare model. compare.py has the same numbers.
name: queue

cluster:
  - {name: machine, count: 100, resources: "cpus:1;mem:1024"}

network:
  latency: 1us

costs: {profile: none}   # The bare model has no master.

policy:
  allocation_batch: 0s

frameworks:
  - name: batch
    offers: on_demand
    batch:
      tasks: 1000000
      task: {resources: "cpus:1;mem:1024"}
      start: 10s   # All agents have registered by then.
      arrivals: {poisson: 100ms}
      duration: {exponential: {mean: 9s}}

goals:
  - violations == 0
