# Flags of meseta-agent.service. `man meseta-agent` lists them.

master: 127.0.0.1:5050
work_dir: /var/lib/meseta/meseta-agent
log_dir: /var/log/meseta/agent

# Without isolators, tasks are plain processes.
# isolation: namespaces/pid,namespaces/ipc,filesystem/linux,cgroups/cpu,cgroups/mem,cgroups/pids
