// RealExecutors are the programs of custom executors, which run on this computer against simulated
// agents. A component of the world stands for each.
//
//     agent <--session--> component <--the executor API, on the AgentPort--> program
//
// The program lives as long as the simulated process of the executor: the faults that end the one
// end the other. What it says about its tasks is taken as the truth.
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

  // Call these between two turns of the world.
  void serve(std::uint32_t agent, AgentPort::Exchange exchange, const HttpRequest& request);
  void stream_has_closed(AgentPort::Exchange stream);
  // Ends the executor that registers with this message of the v0 protocol.
  void refuse_v0(std::uint32_t agent, std::string_view name, std::string_view body);
  void look_for_exits();

 private:
  class Relay;

  [[nodiscard]] Relay* find(const std::function<bool(const Relay&)>& wanted) const;

  Options options_;
  std::set<NodeId> nodes_;
  std::map<NodeId, std::unique_ptr<Relay>> running_;
};

}  // namespace meseta::harness
