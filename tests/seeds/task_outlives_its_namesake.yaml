# A task was taken for ended when another one of its name ended, on another agent.
costs: {profile: none}
services:
  - {name: web, instances: 10, image: nginx}
faults:
  - {at: 410457678452ns, kind: crash, agents: rack-2-0003, for: 391s}
  - {at: 233s, kind: reuse_names, framework: services, for: 262889341151ns}
seed: 3593
