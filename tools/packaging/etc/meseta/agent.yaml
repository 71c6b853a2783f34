# Flags of meseta-agent.service. `man meseta-agent` lists them.

master: 127.0.0.1:5050
work_dir: /var/lib/meseta/meseta-agent
log_dir: /var/log/meseta/agent

# Tasks get the images and volumes that they ask for. Without isolators, others are plain processes.
# isolation: namespaces/pid,namespaces/ipc,cgroups/cpu,cgroups/mem,cgroups/pids
