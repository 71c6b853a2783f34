# What a master spends on a message: `base`, `per_item` for each task, offer or shape in it,
# and `per_1000_agents` of the cluster. A scenario uses it with `costs: {profile: FILE}`.
machine: 'Intel(R) Xeon(R) Processor @ 2.60GHz, 2 processors, Linux 7.3.0'
method: 'meseta calibrate --agents 1000,4000,8000 --rounds 20: processor time of the deciding thread for bursts of messages, protobuf, no TLS'
costs:
  accept: {base: 17.34us, per_item: 4.41us}
  ack: {base: 13.73us}
  decline: {base: 2.77us, per_item: 1.12us}
  kill: {base: 12.79us}
  offers: {base: 16.9us, per_item: 3.26us}
  reconcile: {base: 2.49us, per_item: 1.28us}
  register_agent: {base: 52.75us, per_item: 1.88us}
  request: {base: 4.09us, per_item: 0.94us}
  revive: {base: 3.01us, per_1000_agents: 31.53us}
  subscribe: {base: 79.78us}
  suppress: {base: 2.84us}
  teardown: {base: 49.86us}
  update: {base: 6.41us}
  update_forward: {base: 0.73us}
