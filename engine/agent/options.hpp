// AgentOptions holds the settings that an operator can choose for an agent. The defaults are the
// same as in Mesos.
#pragma once

#include <cstdint>

#include "engine/agent/custom_executor.hpp"
#include "engine/base/external_frameworks.hpp"
#include "engine/base/time.hpp"
#include "engine/event/info.hpp"

namespace meseta {

struct AgentOptions {
  // The agent's description and resources. Each GPU must be listed as a separate card (see
  // Resources::with_whole_cards).
  Ref<AgentInfo> info;
  Duration registration_backoff = seconds(1);
  Duration registration_backoff_max = minutes(1);
  // How long a custom executor has to register after its launch, and to reregister after a restart
  // of the agent.
  Duration executor_registration_timeout = minutes(1);
  Duration executor_reregistration_timeout = seconds(15);
  // The time between asking an executor to shut down and killing it.
  Duration executor_shutdown_grace = seconds(5);
  // Reads an executor's own shutdown grace period. If it is null, executor_shutdown_grace applies
  // to all executors.
  ReadGrace executor_grace = nullptr;
  Duration update_retry = seconds(10);
  Duration update_retry_max = minutes(10);
  // How many completed tasks the agent remembers and sends to each new master.
  std::uint32_t completed_tasks_max = 200;
  // If true, the agent also reports TASK_STARTING and TASK_KILLING, except for tasks of custom
  // executors. Each of these is one more update that the framework must acknowledge.
  bool reports_transitions = false;
  // True if the backend has a VolumeStore, which creates and removes the data of persistent
  // volumes. If false, volumes exist only in the resource accounting.
  bool keeps_volumes = false;
  // If true, the agent tells a new master when each task entered its state, even if the cluster has
  // no id. In a cluster with an id it always does so.
  bool reports_times = false;
  // The frameworks that run in real time against a simulated cluster, or null if there are none.
  // They always receive TASK_STARTING and TASK_KILLING, as they would from a real agent.
  const ExternalFrameworks* externals = nullptr;
};

}  // namespace meseta
