kind: List
items:
- kind: Node
  metadata: {name: a, labels: {zone: x}}
  spec: {taints: [{key: k, effect: NoExecute}]}
  status: {allocatable: {cpu: 4, memory: 8G, pods: 9, nvidia.com/gpu: 1}}
- {kind: Node, metadata: {name: b}, status: {allocatable: {cpu: 1}}}
- kind: Pod
  metadata: {name: p, labels: {app: web}, ownerReferences: [{kind: DaemonSet, name: d}]}
  spec:
    nodeName: a
    priorityClassName: high
    tolerations: [{operator: Exists}]
    containers: [{ports: [{hostPort: 80}], resources: {limits: {cpu: 100m, memory: 1Gi, nvidia.com/gpu: 1}}}]
    volumes: [{persistentVolumeClaim: {claimName: c}}]
    topologySpreadConstraints: [{topologyKey: zone, maxSkew: 1, labelSelector: {}, matchLabelKeys: [app]}]
    affinity:
      podAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
        - {topologyKey: zone, namespaceSelector: {matchExpressions: [{key: team, operator: In, values: [a, b]}]}}
- {kind: PriorityClass, metadata: {name: high}, value: 9}
- {kind: PersistentVolumeClaim, metadata: {name: c}, spec: {volumeName: v}}
- {kind: PersistentVolume, metadata: {name: v, labels: {topology.kubernetes.io/zone: x__y}}}
- {kind: PodDisruptionBudget, metadata: {name: b}, spec: {selector: {}, minAvailable: 50%}}
- {kind: ResourceQuota, metadata: {name: q}, spec: {hard: {requests.cpu: 2}}}
- {kind: Job, metadata: {name: j}, spec: {parallelism: 2, template: {spec: {containers: [{}]}}}}
