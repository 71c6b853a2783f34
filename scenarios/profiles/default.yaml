# What a master spends on a message: `base`, `per_item` for each task, offer or shape in it,
# and `per_1000_agents` of the cluster. A scenario uses it with `costs: {profile: FILE}`.
machine: 'Intel(R) Xeon(R) Processor @ 2.60GHz, 2 processors, Linux 7.3.0'
method: 'meseta calibrate --agents 1000,4000,8000 --rounds 20: processor time of the deciding thread for bursts of messages, protobuf, no TLS'
costs:
  accept: {base: 15.03us, per_item: 4.94us}
  ack: {base: 11.41us}
  decline: {base: 2.77us, per_item: 1.1us}
  kill: {base: 12.76us}
  offers: {base: 17.5us, per_item: 3.54us}
  reconcile: {base: 2.63us, per_item: 1.33us}
  register_agent: {base: 49.55us, per_item: 2.28us}
  request: {base: 3.92us, per_item: 1.1us}
  revive: {base: 2.97us, per_1000_agents: 29us}
  subscribe: {base: 81.32us}
  suppress: {base: 2.76us}
  teardown: {base: 44.54us}
  update: {base: 7.15us}
  update_forward: {base: 0.79us}
