# Replays the Philly trace of Microsoft's GPU clusters (https://github.com/msr-fiddle/philly-traces; Jeon and
# others, "Analysis of Large-Scale Multi-Tenant GPU Clusters for DNN Training Workloads", ATC 2019).
#
#     build/meseta run scenarios/examples/philly.yaml
#
# The sample is made up, also its waits. For the real trace, set traces.dir, traces.nodes=cluster_machine_list
# and traces.jobs=cluster_job_log.
name: philly
detail: placement  # Faster, with nearly the same waits and use. `full` has each message.

traces:
  - format: philly
    dir: ../traces
    nodes: philly_machine_list.csv
    jobs: philly_job_log.json

frameworks:
  - {name: training, placement: best_fit, trace: {}}

goals:
  - violations == 0
