// DirectSimulation simulates offers and tasks for `detail: placement`. The real master and the real
// frameworks call each other directly, without the loop and the network.
//
//     framework --call, two latencies--> master --launch, two latencies--> DirectAgents
//               <--offers, updates: at once--   <--start, end: at once--
//
// A message that is delivered at once adds its latency to the answer instead. So each round trip
// takes as long as in full detail, but needs half as many steps. There are two exceptions, in which
// each message keeps its own latency. The first is a framework that has not launched a task yet, so
// that a seed decides the race for the empty cluster in the same way as in full detail. The second
// is a scenario whose frameworks share placement rules, because it then matters whether one
// framework learns of a task's end before another is offered the freed resources.
//
// Updates have no uuid, so they are never acknowledged or repeated. The master keeps no record of
// most tasks (see unrecorded_tasks.hpp).
//
// The loop still handles everything else, namely elections and the registration and loss of agents,
// so these happen as in full detail. Each direct call of a component counts as an event, and an
// observer sees it. But a recorded history lacks the ends of unrecorded tasks at the master, so
// such a history is replayed by simulating its scenario again.
//
// This class assumes that a session ends only when an agent's computer ends. See
// needs_full_detail().
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "backends/sim/direct/direct_agents.hpp"
#include "backends/sim/direct/direct_costs.hpp"
#include "backends/sim/direct/direct_steps.hpp"
#include "backends/sim/latency.hpp"
#include "backends/sim/sim_network.hpp"
#include "model/components/scenario_components.hpp"

namespace meseta {

class DirectSimulation final : public Transport, private AlarmDelegate {
 public:
  // The parts of the world that the simulation uses. All of them must outlive it.
  struct Parts {
    const Scenario& scenario;
    const ScenarioComponents& cast;
    const Census& census;
    Loop& loop;
    const SimClock& clock;
    SimNetwork& network;
    Usage& usage;
    Checkers& checkers;
  };

  DirectSimulation(const Parts& parts, const Choices& choices);

  // join() is called when a process starts, vanish() when the computer of an agent ends, and
  // begin() when the run begins.
  void join(NodeId node, Place place, Boot::Role role, std::uint32_t index, Component& component);
  void vanish(NodeId agent);
  void begin() { costs_.begin(cast_, clock_.now()); }
  // Charges the master for the reconciliations that were due since the last step.
  void catch_up() {
    if (master_.valid()) costs_.catch_up(master_, clock_.now());
  }

  [[nodiscard]] Time next() const {
    return std::min({steps_.next(), agents_.next_end(), next_allocation_});
  }
  // Runs the earliest step. The clock must already be at the time that next() returns.
  void step();

  void send(NodeId from, SessionId session, Body message) override;
  void open(NodeId from, NodeId peer) override { network_.open(from, peer); }
  void close(NodeId from, SessionId session) override { network_.close(from, session); }
  void watch(NodeId from, NodeId peer, Duration interval, std::uint32_t misses_max) override {
    network_.watch(from, peer, interval, misses_max);
  }
  void unwatch(NodeId from, NodeId peer) override { network_.unwatch(from, peer); }

 private:
  using Step = DirectStep::Kind;

  struct Node {
    Component* component = nullptr;
    // For a framework, the time at which its policy wants to be woken, or kTimeMax.
    Time wake = kTimeMax;
    std::uint32_t index = 0;
    Boot::Role role = Boot::Role::Agent;
  };
  struct Framework {
    FrameworkId id;  // Invalid until the framework's first launch.
    Text role;
    const SchedulerPolicy* policy = nullptr;
    NodeId node;
    SessionId session;
    std::uint32_t in_flight = 0;  // The number of messages in flight to the framework.
    Time message_arrival;         // The arrival time of the last message sent to the framework.
    Time call_arrival;            // The arrival time of the framework's last call at the master.
    // The arrival time of the last call that was sent by carry(), with only its own latency.
    Time carried_arrival;
    std::uint64_t calls = 0;
  };
  // A message body that is reused for every event of its type, which saves an allocation.
  template <class T>
  struct Reused {
    Reused() {
      node.kind = kind_of<T>;
      node.count = 1;
    }
    [[nodiscard]] Body body() {
      ++node.count;
      return Body::adopt(&node);
    }
    BodyNode<T> node{T{}};
  };

  // These functions handle messages and alarms, and are defined in direct_simulation.cpp.
  bool take(NodeId from, const Want& want) override;
  void prefetch_wakes() const;
  void take_step();
  void fire_alarm(NodeId node, std::uint32_t kind);
  void send_call(Framework& framework, SessionId session, Body message);
  void send_to_framework(Framework& framework, SessionId session, Body message, Duration delay);
  void carry(NodeId from, Framework& framework, SessionId session, Body message);
  void serve(Framework& framework, const Event& event);
  void call(NodeId node, const Event& event);
  void conclude(NodeId node, const Event& event, Time now, Outbox& out);
  [[nodiscard]] Event kept(const Event& event) const;
  [[nodiscard]] master::State& leader() const;
  [[nodiscard]] Framework& framework_at(NodeId node) {
    return frameworks_[nodes_[node.value].index];
  }

  // These functions follow a task from its launch to its end, and are defined in direct_tasks.cpp.
  [[nodiscard]] bool accept(Framework& framework, const Event& event);
  [[nodiscard]] Duration owed_by(const Framework& framework) const;
  void run_task(NodeId agent, const Body& message);
  void kill_task(NodeId agent, const KillTask& kill);
  void record_victim(const Framework& framework, const Kill& kill);
  void record(const DirectAgents::Task& task);
  void start(NodeId agent, SessionId session, Body launch);
  void report_start(NodeId agent, SessionId session, const Body& launch);
  void prefetch_ends();
  void take_end();
  void end(DirectTaskId id, TaskState state);
  void send_end(DirectTaskId id, TaskState state);
  void report_end(DirectTaskId id, TaskState state);
  void describe(StatusUpdate& status, FrameworkId framework, NodeId node, AgentId agent,
                const Text& task, TaskState state) const;
  void update_master(NodeId agent);
  void update_framework(Framework& framework);

  const ScenarioComponents& cast_;
  const Census& census_;
  Loop& loop_;
  const SimClock& clock_;
  SimNetwork& network_;
  Latency latency_;
  bool records_all_;  // True if the master keeps a record of every task, which preemption needs.
  // True if every message to or from a framework keeps its own latency, instead of being delivered
  // at once.
  bool carries_all_;
  Duration mean_latency_;
  DirectSteps steps_;
  DirectAgents agents_;
  DirectCosts costs_;
  std::vector<Node> nodes_;
  std::vector<Framework> frameworks_;  // Indexed by the framework's index in the scenario.
  NodeId master_;                    // The leader, which never changes during a direct simulation.
  Time next_allocation_ = kTimeMax;  // The time of the next run of the leader's allocator.
  Outbox master_out_;
  Outbox framework_out_;
  std::vector<Ref<TaskInfo>> launched_;  // A buffer that each ACCEPT call reuses.
  Reused<Alarm> alarm_;
  Reused<Update> update_;
  Reused<UpdateForward> forward_;
};

}  // namespace meseta
