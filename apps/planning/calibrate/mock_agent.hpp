// MockAgent speaks the agent protocol to a real master, but runs no tasks.
//
// It sends messages only when its caller asks for them, so that each type of message can be
// measured separately.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

#include "engine/event/bodies.hpp"
#include "planning/calibrate/master_connections.hpp"

namespace meseta::planning {

// Counts the messages that all mock agents together have received from the master.
struct AgentArrivals {
  std::size_t registrations = 0;
  std::size_t tasks = 0;
  std::size_t kills = 0;
  std::size_t acknowledgements = 0;
};

class MockAgent {
 public:
  MockAgent(MasterConnections& wires, Bodies& bodies, AgentArrivals& arrivals, std::uint32_t index);
  MockAgent(const MockAgent&) = delete;
  MockAgent& operator=(const MockAgent&) = delete;

  // Connects to the master and registers. After an earlier registration, the agent reregisters and
  // reports its tasks.
  void connect();
  void disconnect();

  [[nodiscard]] std::size_t tasks() const { return tasks_.size(); }
  // Sends a status update for the agent's most recent task. If `state` is terminal, the agent then
  // forgets the task.
  void report(TaskState state);

 private:
  [[nodiscard]] std::size_t read_upgrade(std::string_view bytes);
  [[nodiscard]] std::size_t read_frame(std::string_view bytes);
  void send(const Body& message);

  MasterConnections& wires_;
  Bodies& bodies_;
  AgentArrivals& arrivals_;
  Ref<AgentInfo> info_;
  MasterConnections::Id connection_ = 0;
  bool upgraded_ = false;
  AgentRegistered identity_;
  std::vector<RunTask> tasks_;
  Uuid latest_update_;
};

}  // namespace meseta::planning
