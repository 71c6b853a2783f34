# Replays Google's cluster trace of 2019 (https://github.com/google/cluster-data), with one framework for
# each tier of priorities.
#
#     build/meseta run scenarios/examples/google.yaml
#
# The sample is made up, also its waits. For a part of the real trace, set traces.dir, traces.nodes and
# traces.jobs.
name: google
detail: placement  # Faster, with nearly the same waits and use. `full` has each message.

traces:
  - format: google
    dir: ../traces
    nodes: google_machine_events.json
    jobs: google_instance_events.json
    # The trace has fractions of its largest machine, and does not say how large that is.
    machine_cpus: 64
    machine_mem: 262144

# Each is offered only what its tasks need. With `offers: all` each job costs an offer of each machine.
frameworks:
  - {name: free, offers: on_demand, trace: {select: {tier: free}}}
  - {name: batch, offers: on_demand, trace: {select: {tier: batch}}}
  - {name: mid, offers: on_demand, trace: {select: {tier: mid}}}
  - {name: production, offers: on_demand, trace: {select: {tier: production}}}
  - {name: monitoring, offers: on_demand, trace: {select: {tier: monitoring}}}

goals:
  - violations == 0
