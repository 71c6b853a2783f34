# Can the cluster run two million tasks at the same time?
#
#     build/meseta run scenarios/c2m.yaml
#
# 1,000 frameworks submit 2,000 tasks each to 6,100 agents within the first minute. Each task runs for
# at least ten minutes. For a smaller run:
#
#     build/meseta run scenarios/c2m.yaml --set cluster.agent.count=61 --set frameworks.batch.count=10 --set goals=[]
name: c2m

cluster:
  - {name: agent, count: 6100, resources: "cpus:64;mem:262144"}

# The question is about the size of the state and the speed of the simulator. With the default profile,
# 33,000 tasks a second saturate the master.
costs: {profile: none}

network:
  latency: {min: 500us, max: 1500us}

# They get all offers. On demand, each arriving task would add a call and an offer.
frameworks:
  - name: batch
    count: 1000   # batch-0000 to batch-0999
    tasks_per_accept_max: 100
    suppress_when_idle: false
    batch:
      tasks: 2000
      task: {resources: "cpus:0.1;mem:256"}
      arrivals: {within: 60s}
      duration: {lognormal: {base: 600s, median: 60s, sigma: 0.5}}

goals:
  - tasks.running_max == 2000000
  - tasks.finished == 2000000
  - violations == 0
