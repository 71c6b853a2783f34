// ResourceEstimator and QosController are the interfaces of modules for oversubscription.
//
// An estimator says how much of what tasks leave unused an agent lends, as revocable resources. A
// QoS controller takes them back when other tasks need them. Each agent has its own instances. All
// calls are made in the daemon's main thread, which waits for them.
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
    std::string task;             // Or the id of a custom executor.
    Resources resources;          // Allocated to it. Some may be revocable().
    Duration cpu_time;            // Used since its start.
    std::uint64_t mem_bytes = 0;  // In use.
  };

  Time now;
  Resources total;                    // Without what the agent lends.
  std::vector<Container> containers;  // All that run.
};

class ResourceEstimator {
 public:
  ResourceEstimator() = default;
  ResourceEstimator(const ResourceEstimator&) = delete;
  ResourceEstimator& operator=(const ResourceEstimator&) = delete;
  virtual ~ResourceEstimator() = default;

  // The amounts to lend, including what revocable tasks use already. No `gpus`, and only
  // scalars that the agent has. After a refusal the agent lends no more than is in use.
  [[nodiscard]] virtual Result<Quantities> estimate(const AgentLoad& load) = 0;
};

class QosController {
 public:
  struct Eviction {
    std::string container;  // Its id. It must have revocable resources.
    std::string why;        // For the task's framework.
  };

  QosController() = default;
  QosController(const QosController&) = delete;
  QosController& operator=(const QosController&) = delete;
  virtual ~QosController() = default;

  // The containers to kill at once.
  [[nodiscard]] virtual Result<std::vector<Eviction>> evictions(const AgentLoad& load) = 0;
};

}  // namespace meseta
