// AgentFront is what simulated agents answer at their addresses: their state, their metrics, and
// the executor API if executors really run. An agent that is down closes the connection.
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
    LiveWorld& world;  // Not yet assembled.
    AgentPort& port;
    std::uint16_t port_number;
    RealExecutors* executors;  // Null: they are played.
  };

  explicit AgentFront(const Options& options);
  ~AgentFront() override;

  // HOST:PORT of the master that agents name.
  void set_master(std::string address) { master_ = std::move(address); }
  // Answers what has arrived. Call it between two turns of the world.
  void serve();

 private:
  void handled(const Handled& what, std::span<const Want> wants) override;
  void serve(AgentPort::Exchange exchange, const HttpRequest& request);
  [[nodiscard]] HttpResponse page(std::string_view path, std::uint32_t agent) const;
  [[nodiscard]] HttpResponse state(std::uint32_t agent) const;

  Options options_;
  std::string master_;
  AgentMetrics metrics_{*this};
  Authorizer everybody_;
  Lookup<NodeId, Time> started_;  // Of the processes of agents.
  TaskChanges changes_;
};

}  // namespace meseta::harness
