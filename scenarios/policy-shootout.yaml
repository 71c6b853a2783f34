# Which allocation policy suits a GPU cluster with small and large tasks?
#
#     build/meseta run scenarios/policy-shootout.yaml
#
# The same tasks run with each policy. Many small tasks use parts of GPU cards, or only CPUs. A training task
# needs all four cards of an agent and half of its CPUs, so it waits while small tasks are scattered.
# The built-in policy packs, too: by free GPUs first. Best fit looks only at CPUs and memory.
name: policy-shootout

cluster:
  - {name: gpu, count: 12, resources: "cpus:32;mem:131072;gpus:4"}
  - {name: cpu, count: 6, resources: "cpus:48;mem:196608"}

policy:
  allocator: drf
  compare_with:
    - random
    - ../libs/modules/policies/drf.lua
    - ../libs/modules/policies/priority.lua
    - ../libs/modules/policies/best_fit.lua
    - ../libs/modules/policies/gpu_packing.lua
  weights: [{role: analytics, weight: 2}]

# On demand, because then the allocator chooses the agent of each task.
frameworks:
  - name: serving
    role: serving
    offers: on_demand
    batch:
      tasks: 1200
      task: {resources: "cpus:2;mem:4096", cards: 1, card_milli: 300}
      arrivals: {poisson: 6s}
      duration: {exponential: {mean: 5m}}
  - name: training
    role: training
    offers: on_demand
    batch:
      tasks: 60
      task: {resources: "cpus:16;mem:65536", cards: 4}
      arrivals: {poisson: 2m}
      duration: {exponential: {mean: 10m}}
  - name: analytics
    role: analytics
    offers: on_demand
    batch:
      tasks: 1200
      task: {resources: "cpus:8;mem:16384"}
      arrivals: {poisson: 6s}
      duration: {exponential: {mean: 5m}}

goals:
  - violations == 0
  - tasks.finished == 2460
