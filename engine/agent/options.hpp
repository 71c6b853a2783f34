// AgentOptions is what an operator can set for an agent. The defaults are those of Mesos.
#pragma once

#include <cstdint>

#include "engine/agent/custom_executor.hpp"
#include "engine/base/external_frameworks.hpp"
#include "engine/base/time.hpp"
#include "engine/event/info.hpp"

namespace meseta {

struct AgentOptions {
  Ref<AgentInfo> info;  // GPUs must be named one by one (Resources::with_whole_cards).
  Duration registration_backoff = seconds(1);
  Duration registration_backoff_max = minutes(1);
  // Time for a custom executor to register after its launch, and after a restart of the agent.
  Duration executor_registration_timeout = minutes(1);
  Duration executor_reregistration_timeout = seconds(15);
  Duration executor_shutdown_grace = seconds(5);  // From the request to end to the kill.
  ReadGrace executor_grace = nullptr;             // Null: that holds for all executors.
  Duration update_retry = seconds(10);
  Duration update_retry_max = minutes(10);
  std::uint32_t completed_tasks_max = 200;  // Kept, and sent to each new master.
  // Also report that a task is starting or being killed, unless a custom executor runs it. Each
  // report costs an update that the framework must acknowledge.
  bool reports_transitions = false;
  // The backend has a VolumeStore. Otherwise persistent volumes are only accounted for.
  bool keeps_volumes = false;
  // Tell a new master since when tasks run, also in a cluster without an id.
  bool reports_times = false;
  // As in MasterOptions. They are told of transitions, as by a real agent.
  const ExternalFrameworks* externals = nullptr;
};

}  // namespace meseta
