# Can a guarantee be lent while it is idle?
#
#     build/meseta sweep scenarios/lending.yaml --vary policy.quotas.lend=false,true \
#       --show utilization.cpus --show 'waiting.max for reports' --show lost_work.cpus
#
# This is guarantee.yaml, but batch tasks borrow the CPUs of the guarantee. When people ask for reports, the master
# preempts batch tasks to return the loan. Reports wait for their grace period, and the victims start again.
name: lending
duration: 3h

cluster:
  - {name: agent, count: 25, resources: "cpus:16;mem:65536"}

policy:
  preemption: true
  quotas: [{role: interactive, guarantees: "cpus:80", lend: true}]

frameworks:
  - name: etl
    role: batch
    offers: on_demand
    grace: 30s  # A victim takes all of it.
    batch:
      tasks: 1000
      task: {resources: "cpus:4;mem:8192"}
      arrivals: {poisson: 12s}
      duration: {lognormal: {median: 18m, sigma: 0.4}}

  - name: reports
    role: interactive
    offers: on_demand
    batch:
      tasks: 40
      task: {resources: "cpus:2;mem:4096"}
      start: 1h
      arrivals: {within: 1m}
      duration: {min: 3m, max: 5m}

goals:
  - violations == 0
  - utilization.cpus >= 87%
  - waiting.max <= 35s for reports
  - lost_work.cpus < 1%
