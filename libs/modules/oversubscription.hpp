// ResourceEstimator and QosController are the interfaces of modules for oversubscription.
//
// An estimator decides how much of the resources that tasks leave unused an agent lends out as
// revocable resources. A QoS controller takes revocable resources back when other tasks need them.
// Each agent has its own instances of these modules. All calls run in the daemon's main thread and
// block it.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/base/result.hpp"
#include "engine/base/time.hpp"
#include "engine/resources/resources.hpp"

namespace meseta {

struct AgentLoad {
  struct Container {
    std::string id;
    std::string framework_id;
    std::string task;  // The id of the container's task or custom executor.
    // The resources allocated to the container. Some of them may be revocable().
    Resources resources;
    Duration cpu_time;            // The CPU time that the container has used since its start.
    std::uint64_t mem_bytes = 0;  // The memory that the container uses now.
  };

  Time now;
  Resources total;  // The agent's resources, without the revocable resources that it lends.
  std::vector<Container> containers;  // All containers that run on the agent.
};

class ResourceEstimator {
 public:
  ResourceEstimator() = default;
  ResourceEstimator(const ResourceEstimator&) = delete;
  ResourceEstimator& operator=(const ResourceEstimator&) = delete;
  virtual ~ResourceEstimator() = default;

  // Returns the amounts that the agent should lend, including what revocable tasks already use. The
  // result may contain only scalar resources that the agent has, and no `gpus`. After an error, the
  // agent lends no more than is already in use.
  [[nodiscard]] virtual Result<Quantities> estimate(const AgentLoad& load) = 0;
};

class QosController {
 public:
  struct Eviction {
    // The id of the container to kill. The container must have revocable resources.
    std::string container;
    std::string why;  // The reason, which is reported to the task's framework.
  };

  QosController() = default;
  QosController(const QosController&) = delete;
  QosController& operator=(const QosController&) = delete;
  virtual ~QosController() = default;

  // Returns the containers that the agent must kill immediately.
  [[nodiscard]] virtual Result<std::vector<Eviction>> evictions(const AgentLoad& load) = 0;
};

}  // namespace meseta
