// DirectSimulation is how offers and tasks are simulated with `detail: placement`: the real master
// and the real frameworks call each other, without the loop and the network.
//
//     framework --call, two latencies--> master --launch, two latencies--> DirectAgents
//               <--offers, updates: at once--   <--start, end: at once--
//
// A message that comes at once leaves its latency to the answer. So each round trip takes as long
// as in full detail, with half of the steps. But until a framework launches its first task, its
// messages take as long as in full detail, so that a seed decides the race for the empty cluster in
// the same way. They always do if frameworks share placement rules, as it then matters whether one
// hears of a task's end before another is offered its room. Updates have no uuid, so none is
// acknowledged or repeated. The master keeps no record of most tasks (unrecorded_tasks.hpp).
//
// All else stays with the loop: elections, the registration of agents and their loss. So these
// happen as in full detail. Each call of a component counts as an event, and an observer sees it.
// But a history lacks the ends of unrecorded tasks at the master, so it is replayed by simulating
// its scenario again.
//
// It relies on sessions that end only with an agent's computer, see needs_full_detail().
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

class DirectSimulation final : public Transport, private AlarmTaker {
 public:
  // All of these must outlive the simulation.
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

  // A process starts; the computer of an agent ends; the run begins.
  void join(NodeId node, Place place, Boot::Role role, std::uint32_t index, Component& component);
  void vanish(NodeId agent);
  void begin() { costs_.begin(cast_, clock_.now()); }
  // Charges the master for the time since the last step.
  void catch_up() {
    if (master_.valid()) costs_.catch_up(master_, clock_.now());
  }

  [[nodiscard]] Time next() const { return std::min({steps_.next(), agents_.next_end(), run_}); }
  // Takes the earliest step. The clock must show its time.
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
    Time wake = kTimeMax;  // When the policy of a framework wants that.
    std::uint32_t index = 0;
    Boot::Role role = Boot::Role::Agent;
  };
  struct Framework {
    FrameworkId id;  // Invalid before its first launch.
    Text role;
    const SchedulerPolicy* policy = nullptr;
    NodeId node;
    SessionId session;
    std::uint32_t news = 0;  // The number of messages on their way to it.
    Time told;               // When the last of them arrives.
    Time called;             // When its last call arrives.
    Time carried;            // When the last one arrives that took a single latency.
    std::uint64_t calls = 0;
  };
  // A body that is used again for each event of its type, which saves an allocation.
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

  // direct_simulation.cpp: messages and alarms.
  bool take(NodeId from, const Want& want) override;
  void prefetch_wakes() const;
  void take_step();
  void ring(NodeId node, std::uint32_t kind);
  void send_call(Framework& framework, SessionId session, Body message);
  void send_news(Framework& framework, SessionId session, Body message, Duration delay);
  void carry(NodeId from, Framework& framework, SessionId session, Body message);
  void serve(Framework& framework, const Event& event);
  void call(NodeId node, const Event& event);
  void conclude(NodeId node, const Event& event, Time now, Outbox& out);
  [[nodiscard]] Event kept(const Event& event) const;
  [[nodiscard]] master::State& leader() const;
  [[nodiscard]] Framework& framework_at(NodeId node) {
    return frameworks_[nodes_[node.value].index];
  }

  // direct_tasks.cpp: from the launch of a task to its end.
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
  bool records_all_;  // Preemption needs the record of each task.
  bool carries_all_;  // Each message of a framework or to one has its own latency.
  Duration mean_latency_;
  DirectSteps steps_;
  DirectAgents agents_;
  DirectCosts costs_;
  std::vector<Node> nodes_;
  std::vector<Framework> frameworks_;  // By index.
  NodeId master_;                      // The leader. It never changes.
  Time run_ = kTimeMax;                // Of its allocator.
  Outbox master_out_;
  Outbox framework_out_;
  std::vector<Ref<TaskInfo>> launched_;  // Reused by each ACCEPT.
  Reused<Alarm> alarm_;
  Reused<Update> update_;
  Reused<UpdateForward> forward_;
};

}  // namespace meseta
