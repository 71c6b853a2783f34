# For which resources do pods wait in a full cluster?
#
#     build/meseta run scenarios/openb-tight.yaml --set traces.dir=../shared/traces
#
# The pods of openb.yaml run on a hundredth of its nodes, so that a queue forms. A pod that still waits at its
# recorded deletion is withdrawn. The summary has the reasons for waiting.
name: openb-tight
detail: placement  # Faster, with nearly the same waits and use. `full` has each message.

traces:
  - name: openb
    format: openb
    dir: traces
    nodes: openb_node_list_all_node.csv
    pods: openb_pod_list_gpuspec33.csv
    # Keeps one node in a hundred, and at least one of each GPU model.
    nodes_divisor: 100

# Only a framework that gets all offers sees which resource a node lacks.
frameworks:
  - {name: LS, refuse_seconds: 1h, placement: best_fit, trace: {select: {qos: LS}}}
  - {name: Burstable, refuse_seconds: 1h, placement: best_fit, trace: {select: {qos: Burstable}}}
  - {name: Guaranteed, refuse_seconds: 1h, placement: best_fit, trace: {select: {qos: Guaranteed}}}
  - {name: BE, refuse_seconds: 1h, placement: best_fit, trace: {select: {qos: BE}}}

goals:
  - violations == 0
  - tasks.lost == 0
