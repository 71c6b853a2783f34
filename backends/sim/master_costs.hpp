// MasterCosts models the time that masters spend on messages, using the costs given in the
// scenario.
//
// A master serves one message at a time. A message to a master is queued at the moment it is sent.
// Its network latency begins when the master has finished all work up to and including that
// message:
//
//     sent      A B   C                 each costs |---|, and travels |-------|
//     done          A   B   C
//     handled               A   B   C
//
// A queue before the latency has the same throughput as a queue after the latency, and needs no
// extra event. A message that a master sends adds its cost to the master's work, and is delayed by
// that cost.
//
// The model adds work of a real master that the simulated messages do not show. First, REVIVE calls
// that wait at the same time share one run of the allocator, and that run is the part of their cost
// that depends on the cluster size. Second, real agents report TASK_STARTING and TASK_KILLING, and
// simulated agents do not. So the update that follows such a state is also charged for the omitted
// update and its acknowledgement. An update that needs no acknowledgement is still charged for one.
// Each task of an allotment is also charged for its updates and their acknowledgements.
//
// If the simulation uses Inboxes, that class queues the messages and uses MasterCosts only to
// compute their costs.
#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <optional>
#include <vector>

#include "engine/base/id.hpp"
#include "engine/event/body.hpp"
#include "model/scenario/network.hpp"

namespace meseta {

// Statistics about the work of all masters in a run.
struct MasterLoad {
  std::array<Duration, kKinds> busy{};  // The time spent on messages, indexed by their kind.
  Duration wait_max;  // The longest time that a message has waited behind other work.
  // The longest wait of the messages that count_bypassed() has counted.
  Duration bypassed_wait_max = {};
};

class MasterCosts {
 public:
  // Sets the costs for a cluster with this number of agents. Before this call, all messages are
  // free.
  void begin(const CostSpec& costs, std::uint32_t agents);
  [[nodiscard]] bool used() const { return used_; }

  // Records that the master with this index has started a new process, `node`.
  void join(std::uint32_t index, NodeId node);
  [[nodiscard]] bool is_master(NodeId node) const {
    for (const Server& server : servers_) {
      if (server.node == node) return true;
    }
    return false;
  }

  // Returns the cost of a message that a master sends, and adds that cost to load().
  [[nodiscard]] Duration send(const Body& message);
  // Returns the cost of a message that a master receives, and adds that cost to load(). The message
  // has waited from `arrived` until `start`.
  [[nodiscard]] Duration receive(const Body& message, Time arrived, Time start);

  // Queues a message that is sent to the master now, and returns the time at which the master will
  // be done with it. Returns nothing if `inbox_max` other messages are already waiting.
  [[nodiscard]] std::optional<Time> queue(NodeId master, const Body& message, Time now);
  // Keeps the master busy for the duration `work`, without queueing a message.
  void occupy(NodeId master, Duration work, Time now);

  // Queues a message that is sent to the master now, and returns the time at which the master will
  // be done with it. Unlike queue(), this ignores the limit `inbox_max`.
  [[nodiscard]] Time serve(NodeId master, const Body& message, Time now);
  // Queues one status update and its acknowledgement for each of `tasks` tasks, and returns the
  // time at which the master will be done with them. The limit `inbox_max` does not apply.
  [[nodiscard]] Time serve_updates(NodeId master, TaskState state, std::int64_t tasks, Time now);
  // Returns the base cost of this number of messages of one kind, without any cost per item, and
  // adds the result to load().
  [[nodiscard]] Duration spend_on(Kind kind, std::int64_t messages) {
    const Duration cost = prices_[kind].base * messages;
    load_.busy[kind] = load_.busy[kind] + cost;
    return cost;
  }

  // Accounts for tasks whose job bypasses the master, by counting the messages that would have
  // brought `tasks` tasks to `state`. These messages wait only for each other and delay nothing
  // else. They affect only MasterLoad::bypassed_wait_max.
  void count_bypassed(TaskState state, std::int64_t tasks, Time now);

  [[nodiscard]] const MasterLoad& load() const { return load_; }

 private:
  struct Price {
    // The cost of each message, including the part that depends on the cluster size.
    Duration base;
    Duration per_item;
  };
  struct Server {
    NodeId node;
    Time free_at;  // The time at which the master will have finished all its work.
    // The completion times of the messages that were in the queue when the latest message was
    // added.
    std::deque<Time> done;
  };

  [[nodiscard]] Duration spend(const Body& message, Duration more);
  // Returns the cost of one status update and its acknowledgement for every task in `parts`.
  [[nodiscard]] Duration updates_cost(const std::vector<AllotmentPart>& parts) const;
  // Returns the cost of one update to `state` and its acknowledgement. For Running and Killed, this
  // includes the update that a real agent would have sent before.
  [[nodiscard]] Duration update_cost(TaskState state) const;
  [[nodiscard]] Server& server_of(NodeId master);

  bool used_ = false;
  std::uint32_t inbox_max_ = 0;
  std::vector<Server> servers_;  // Indexed by the master's index.
  std::array<Price, kKinds> prices_{};
  Duration
      transition_cost_;  // The cost of an update that simulated agents omit, such as TASK_STARTING.
  Duration allocation_cost_;  // The cost of the allocator run that follows a REVIVE call.
  Time latest_run_;
  Time bypassed_done_;
  MasterLoad load_;
};

// Returns the number of tasks, offers or shapes that the message lists, or 0 if the message has no
// such list.
[[nodiscard]] std::int64_t items_of(const Body& message);

}  // namespace meseta
