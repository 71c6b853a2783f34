# Replays the virtual machines of Microsoft's Azure Public Dataset (https://github.com/Azure/AzurePublicDataset;
# Cortez and others, "Resource Central", SOSP 2017).
#
#     build/meseta run scenarios/examples/azure.yaml
#
# The sample is made up. For the real table of 2017 or 2019, set traces.dir and
# traces.jobs=vmtable.csv.gz, and add hosts or set traces.scale=0.01.
name: azure
detail: placement  # Faster, with nearly the same waits and use. `full` has each message.

# The format has no hosts.
cluster:
  - {name: host, count: 6, resources: "cpus:48;mem:196608"}

traces:
  - {format: azure, dir: ../traces, jobs: azure_vmtable.csv}

# The master chooses a full host. With `offers: all` the framework chooses by best fit, among offers of all hosts.
frameworks:
  - {name: vms, offers: on_demand, placement: best_fit, trace: {}}

goals:
  - violations == 0
