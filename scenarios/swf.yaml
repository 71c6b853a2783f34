# How long do the users of a parallel computer wait for their jobs? This replays a log in the Standard
# Workload Format of the Parallel Workloads Archive (https://www.cs.huji.ac.il/labs/parallel/workload/).
#
#     build/meseta run scenarios/swf.yaml
#     build/meseta run scenarios/swf.yaml --set frameworks.hpc.trace.start=fcfs
#
# The sample is made up, also its waits. Logs of the archive can be used as they are:
#
#     build/meseta run scenarios/swf.yaml --set traces.dir=../logs --set traces.jobs=KTH-SP2.swf.gz
name: swf
detail: placement  # Faster, with nearly the same waits and use. `full` has each message.

# The format has no nodes.
cluster:
  - {name: node, count: 16, resources: "cpus:8;mem:32768"}

traces:
  - name: log
    format: swf
    dir: traces
    jobs: sample.swf.gz
    # Each processor of a job becomes a task of this size. The memory is used only if the log has none.
    cpus_per_processor: 1
    mem_per_processor: 1024

# All tasks of a job start together, with EASY backfilling: see docs/reference/traces.md.
frameworks:
  - name: hpc
    refuse_seconds: 1m
    trace: {start: easy}

goals:
  - violations == 0
