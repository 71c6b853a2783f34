# Replays a workload of Batsim (https://github.com/oar-team/batsim), a simulator of batch schedulers.
#
#     build/meseta run scenarios/examples/batsim.yaml
#
# The sample is made up. For your own workload, set traces.dir and traces.jobs, and give the
# cluster `nb_res` CPUs.
name: batsim
detail: placement  # Faster, with nearly the same waits and use. `full` has each message.

cluster:
  - {name: host, count: 16, resources: "cpus:1;mem:1024"}

traces:
  - format: batsim
    dir: ../traces
    jobs: batsim_workload.json
    # The speed of a host, which Batsim takes from its platform file.
    gflops_per_processor: 1

frameworks:
  - {name: hpc, trace: {}}

goals:
  - violations == 0
