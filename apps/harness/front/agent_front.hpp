// AgentFront answers the HTTP requests to simulated agents: their state, their metrics, and the
// executor API if executors run as real processes. If an agent is down, the connection is closed.
#pragma once

#include <cstdint>
#include <string_view>

#include "backends/linux/daemon/metrics/agent_metrics.hpp"
#include "backends/linux/daemon/pages/daemon_info.hpp"
#include "backends/linux/daemon/process/task_changes.hpp"
#include "engine/authorizer/authorizer.hpp"
#include "harness/front/agent_port.hpp"
#include "harness/front/real_executors.hpp"
#include "harness/world/live_world.hpp"

namespace meseta::harness {

class AgentFront final : private Observer {
 public:
  struct Options {
    LiveWorld& world;  // The world, on which assemble() must not have been called yet.
    AgentPort& port;
    std::uint16_t port_number;
    // The executors that run as real processes, or null if executors are simulated.
    RealExecutors* executors;
  };

  explicit AgentFront(const Options& options);
  ~AgentFront() override;

  // Sets the master's HOST:PORT that the agents report in their state.
  void set_master(std::string address) { master_ = std::move(address); }
  // Answers the requests that have arrived. Call this between two calls of LiveWorld::turn().
  void serve();

 private:
  void handled(const Handled& what, std::span<const Want> wants) override;
  void serve(AgentPort::Exchange exchange, const HttpRequest& request);
  [[nodiscard]] HttpResponse page(std::string_view path, std::uint32_t agent) const;
  [[nodiscard]] HttpResponse state(std::uint32_t agent) const;

  Options options_;
  std::string master_;
  AgentMetrics metrics_{*this};
  Authorizer allow_all_;
  Lookup<NodeId, Time> started_;  // The time at which each agent process started.
  TaskChanges changes_;
};

}  // namespace meseta::harness
