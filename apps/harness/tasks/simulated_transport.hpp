// SimulatedTransport handles the messages within simulated machines. It carries the sessions
// between executors and their agents, which network faults do not affect. It also adds the
// container information of simulated tasks to the messages that agents send to the master.
#pragma once

#include "backends/sim/world.hpp"
#include "harness/tasks/executors.hpp"
#include "harness/tasks/simulated_containers.hpp"
#include "harness/tasks/simulated_tasks.hpp"

namespace meseta::harness {

class SimulatedTransport final : public Transport {
 public:
  // Installs this transport in the world's loop, in front of the previous transport.
  SimulatedTransport(const SimulatedTasks::Context& ground, SimulatedContainers& containers,
                     const Executors& executors)
      : world_(ground.world),
        loop_(ground.loop),
        host_(ground.launcher),
        containers_(containers),
        executors_(executors),
        next_(ground.interpose(*this)) {}

  void open(NodeId from, NodeId peer) override { next_.open(from, peer); }
  void send(NodeId from, SessionId session, Body message) override;
  void close(NodeId from, SessionId session) override;
  void watch(NodeId from, NodeId peer, Duration interval, std::uint32_t misses_max) override {
    next_.watch(from, peer, interval, misses_max);
  }
  void unwatch(NodeId from, NodeId peer) override { next_.unwatch(from, peer); }

 private:
  void complete_update(Place place, Body& message);
  void complete_registration(Place place, Body& message);

  const World& world_;
  Loop& loop_;
  const SimLauncher& host_;
  SimulatedContainers& containers_;
  const Executors& executors_;
  Transport& next_;
};

}  // namespace meseta::harness
