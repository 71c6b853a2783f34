# How does a real GPU workload run? This replays the nodes and pods of the Alibaba trace "openb" at their
# recorded times.
#
#     build/meseta run scenarios/openb.yaml
#
# scenarios/traces has a small sample in the same format, with made-up pods and waits. For the real trace,
# download `cluster-trace-gpu-v2023/csv` from github.com/alibaba/clusterdata and name the folder:
#
#     build/meseta run scenarios/openb.yaml --set traces.dir=../shared/traces
#     ... --set traces.pods=openb_pod_list_default.csv     # Pods that accept any GPU model.
#
# The scenario has no duration, so the run ends with the last pod.
name: openb
detail: placement  # Faster, with nearly the same waits and use. `full` has each message.

# The trace has nodes, so no cluster is needed. Files can be compressed by gzip.
traces:
  - name: openb
    format: openb
    dir: traces
    nodes: openb_node_list_all_node.csv
    pods: openb_pod_list_gpuspec33.csv

# One framework for each class of service. Each is offered only what its pods need. With `offers: all` it
# chooses among all nodes by best fit, and what it declines is not offered to it again for an hour.
frameworks:
  - {name: LS, offers: on_demand, refuse_seconds: 1h, placement: best_fit, trace: {select: {qos: LS}}}
  - {name: Burstable, offers: on_demand, refuse_seconds: 1h, placement: best_fit, trace: {select: {qos: Burstable}}}
  - {name: Guaranteed, offers: on_demand, refuse_seconds: 1h, placement: best_fit, trace: {select: {qos: Guaranteed}}}
  - {name: BE, offers: on_demand, refuse_seconds: 1h, placement: best_fit, trace: {select: {qos: BE}}}

goals:
  - violations == 0
  - tasks.lost == 0
