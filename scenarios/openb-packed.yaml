# How many pods fit into the cluster at the same time?
#
#     build/meseta run scenarios/openb-packed.yaml --set traces.dir=../shared/traces
#
# All pods of openb.yaml are submitted at the start, and none of them ends. Pods that are pending at the end
# did not fit. `utilization.gpus` is the allocated share of the GPU cards.
name: openb-packed
detail: placement  # Faster, with nearly the same waits and use. `full` has each message.
duration: 10m

traces:
  - name: openb
    format: openb
    dir: traces
    nodes: openb_node_list_all_node.csv
    pods: openb_pod_list_gpuspec33.csv
    submit: at_start
    end: never

# A single framework, which gets all offers, so that it can choose among all agents.
frameworks:
  - name: all
    placement: best_fit
    tasks_per_accept_max: 1000
    trace: {}

goals:
  - violations == 0
