# How does the recorded workload of a parallel computer run? This replays a log in the Standard Workload
# Format of the Parallel Workloads Archive (https://www.cs.huji.ac.il/labs/parallel/workload/).
#
#     build/meseta run scenarios/swf.yaml
#
# The sample is made by make_samples.py. Logs of the archive can be used as they are:
#
#     build/meseta run scenarios/swf.yaml --set traces.dir=../logs --set traces.jobs=KTH-SP2.swf.gz
name: swf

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

# Only a framework that gets all offers sees which resource a waiting job lacks.
frameworks:
  - name: hpc
    refuse_seconds: 1m
    trace: {}

goals:
  - violations == 0
