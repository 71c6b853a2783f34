# Replays the virtual machines of Microsoft's Azure Public Dataset (https://github.com/Azure/AzurePublicDataset;
# Cortez and others, "Resource Central", SOSP 2017).
#
#     build/meseta run scenarios/examples/azure.yaml
#
# The sample is made up. For the real table of 2017 or 2019, set traces.dir and
# traces.jobs=vmtable.csv.gz, and add hosts or set traces.scale=0.01.
name: azure

# The format has no hosts.
cluster:
  - {name: host, count: 6, resources: "cpus:48;mem:196608"}

traces:
  - {format: azure, dir: ../traces, jobs: azure_vmtable.csv}

frameworks:
  - {name: vms, placement: best_fit, trace: {}}

goals:
  - violations == 0
