# Would more machines end the nightly pipeline sooner?
#
#     build/meseta run scenarios/examples/stages.yaml
#     build/meseta run scenarios/examples/stages.yaml --set cluster.count=20
#
# The summary shows the makespan beside the critical path, which no cluster can beat. With 20 machines they meet.
name: stages

cluster:
  - {name: worker, count: 4, resources: "cpus:8;mem:32768"}

frameworks:
  - name: nightly
    stages:
      - {name: fetch, tasks: 8, task: {resources: "cpus:1;mem:1024"}, duration: 5m}
      - name: clean
        after: [fetch]
        tasks: 64
        task: {resources: "cpus:2;mem:4096"}
        duration: {min: 6m, max: 10m}
      - {name: index, after: [fetch], tasks: 8, task: {resources: "cpus:2;mem:8192"}, duration: 15m}
      - {name: train, after: [clean], tasks: 2, task: {resources: "cpus:8;mem:16384"}, duration: 30m}
      - {name: publish, after: [index, train], task: {resources: "cpus:1;mem:512"}, duration: 2m}

goals:
  - violations == 0
  - critical_path.makespan < 90m
