# How much do frameworks that call too often disturb the others?
#
#     build/meseta run scenarios/noisy-neighbour.yaml                                        # 50 calls a second allowed
#     build/meseta run scenarios/noisy-neighbour.yaml --set policy.rate_limits={}            # no limits
#     build/meseta run scenarios/noisy-neighbour.yaml --set frameworks.development.count=0   # production alone
#
# The master handles one message at a time. It needs 5 us to receive a message and 1 ms to answer a
# reconciliation. 50 development frameworks send 6,250 reconciliations a second, six times as many as the
# master can answer. Beside them, production launches 20 tasks a second. Without rate limits, its tasks wait
# longer and longer.
#
# Rate limits do not help if there are more messages than the master can receive. A limit on the waiting
# messages of each session does. A framework that exceeds it loses its session and must subscribe again:
#
#     build/meseta run scenarios/noisy-neighbour.yaml --set frameworks.development.polls_every=200us --set costs.inbox_per_session_max=100
#
# The development frameworks run no tasks. If they did, their answers to offers would wait behind their
# reconciliations. With rate limits, unanswered offers are rescinded after five minutes, or after
# `offer_timeout`.
#
# tests/cli/run/noisy_neighbour_test.cpp compares smaller versions of all four runs.
name: noisy-neighbour
duration: 1m

cluster:
  - {name: agent, count: 100, resources: "cpus:16;mem:65536"}

costs:
  receive: 5us
  handle:
    accept: 200us
    decline: 100us
    reconcile: 1ms
    revive: 100us
    subscribe: 1ms
    suppress: 50us
    update: 50us
    ack: 20us

policy:
  roles: [production, development]
  # See docs/reference/rate_limits.md. A principal without `qps` has no limit.
  rate_limits:
    limits:
      - {principal: production}
      - {principal: development, qps: 50, capacity: 1000000}

# They get all offers, as frameworks for Mesos do. The answers to offers are part of the load.
frameworks:
  - name: production
    role: production
    principal: production
    batch:
      tasks: 10000
      task: {resources: "cpus:1;mem:1024"}
      arrivals: {every: 50ms}
      duration: 10s

  - name: development
    count: 50
    role: development
    principal: development
    polls_every: 8ms
    service:
      instances: 0
      task: {resources: "cpus:0.1;mem:128"}

goals:
  - violations == 0
  - tasks.lost == 0
  - calls.dropped == 0
  - launch_latency.p99 < 50ms for production
