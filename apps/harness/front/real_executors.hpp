// RealExecutors runs custom executors as real processes on this machine, connected to simulated
// agents. In the simulation, a relay component represents each executor.
//
//     agent <--session--> component <--the executor API, on the AgentPort--> program
//
// The real process lives exactly as long as the simulated executor, so a fault that ends the
// simulated executor also kills the process. The task states that the process reports are accepted
// as true.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>

#include "harness/front/agent_port.hpp"
#include "harness/processes/program_starter.hpp"
#include "harness/tasks/executors.hpp"
#include "harness/world/live_world.hpp"

namespace meseta::harness {

class RealExecutors final : public Executors {
 public:
  static constexpr std::size_t kRunningMax = 256;

  struct Options {
    LiveWorld& world;
    AgentPort& port;
    std::uint16_t port_number;
    const ProgramStarter& starter;
  };

  explicit RealExecutors(const Options& options);
  ~RealExecutors() override;

  NodeId begin(const RunTask& run, std::uint32_t agent, Machines& host) override;
  [[nodiscard]] bool has(NodeId node) const override { return nodes_.contains(node); }
  void lose_agent(NodeId node) override;

  // Handles a request to the executor API. Call this function and the next three only between two
  // calls of LiveWorld::turn().
  void serve(std::uint32_t agent, AgentPort::Exchange exchange, const HttpRequest& request);
  void on_stream_closed(AgentPort::Exchange stream);
  // If the message is the registration of a v0 executor, ends that executor with an error, because
  // simulated agents do not support the v0 protocol.
  void refuse_v0(std::uint32_t agent, std::string_view name, std::string_view body);
  void poll_exits();

 private:
  class Relay;

  [[nodiscard]] Relay* find(const std::function<bool(const Relay&)>& wanted) const;

  Options options_;
  std::set<NodeId> nodes_;
  std::map<NodeId, std::unique_ptr<Relay>> running_;
};

}  // namespace meseta::harness
