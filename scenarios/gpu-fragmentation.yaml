# How do GPU cards fragment as a cluster fills, with each allocation policy?
#
#     build/meseta sweep scenarios/gpu-fragmentation.yaml --vary traces.scale=0.5..1.3:0.05 \
#       --show gpu_allocated_end --show gpu_fragmentation --out out/gpus
#
# The pods of an openb trace are submitted together, in a random order, and never end. Many of them use a part
# of a card, so capacity is left on cards that no waiting pod can use. openb.yaml says how to use the real trace.
#
# In the experiment of Weng et al., "Beware of Fragmentation" (USENIX ATC 2023), each pod is placed before the
# next one comes. fgd.lua is their policy:
#
#     ... --set traces.submit=one_by_one --set duration=15m
name: gpu-fragmentation
detail: placement  # Faster, with nearly the same waits and use. `full` has each message.
duration: 1m

traces:
  - name: openb
    format: openb
    dir: traces
    nodes: openb_node_list_all_node.csv
    pods: openb_pod_list_default.csv
    submit: at_start
    end: never
    use: shuffled

policy:
  allocator: drf
  compare_with:
    - ../libs/modules/policies/best_fit.lua
    - ../libs/modules/policies/gpu_packing.lua
    - ../libs/modules/policies/fgd.lua

# On demand, because then the allocator chooses the agent of each pod.
frameworks:
  - {name: pods, offers: on_demand, trace: {}}

goals:
  - violations == 0
