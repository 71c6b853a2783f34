// MasterCosts is the time that masters spend on messages, by the profile of a scenario.
//
// A master is a single server. A message to it is queued when it is sent, and travels when the
// master has done all work up to and including it:
//
//     sent      A B   C                 each costs |---|, and travels |-------|
//     done          A   B   C
//     handled               A   B   C
//
// A queue before the latency has the same capacity as one after it, and needs no event of its own.
// A message from a master adds its cost to the work, and leaves that much later.
//
// Two things that a real master does are not seen in the messages. REVIVE calls that wait together
// share one run of the allocator, which is their cost for the size of the cluster. And real agents
// report TASK_STARTING and TASK_KILLING, which simulated ones leave out: the update after such a
// state costs that update and its acknowledgement, too. An update that is not acknowledged
// costs as much as if it were. So does each task of an allotment.
//
// If processes have inboxes, those do the queueing and ask here only for the costs.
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

// What the masters of a run have done.
struct MasterLoad {
  std::array<Duration, kKinds> busy{};  // By the kind of the message.
  Duration wait_max;                    // Of a message, behind others.
  Duration left_out_wait_max = {};      // The same for those of count_left_out().
};

class MasterCosts {
 public:
  // Nothing has a cost before this call.
  void begin(const CostSpec& costs, std::uint32_t agents);
  [[nodiscard]] bool used() const { return used_; }

  // A process of the master with this index starts.
  void join(std::uint32_t index, NodeId node);
  [[nodiscard]] bool is_master(NodeId node) const {
    for (const Server& server : servers_) {
      if (server.node == node) return true;
    }
    return false;
  }

  // The cost of a message from a master. It counts as spent.
  [[nodiscard]] Duration send(const Body& message);
  // The same for a message to a master, which has waited from `arrived` to `start`.
  [[nodiscard]] Duration receive(const Body& message, Time arrived, Time start);

  // When the master is done with a message that is sent now. Empty: `inbox_max` others wait.
  [[nodiscard]] std::optional<Time> queue(NodeId master, const Body& message, Time now);
  // Adds work that no message waits for.
  void occupy(NodeId master, Duration work, Time now);

  // The same as queue(), for a master whose inbox has no limit.
  [[nodiscard]] Time serve(NodeId master, const Body& message, Time now);
  // Likewise for so many updates of agents, with their acknowledgements.
  [[nodiscard]] Time serve_updates(NodeId master, TaskState state, std::int64_t tasks, Time now);
  // The cost of so many messages without items. It counts as spent.
  [[nodiscard]] Duration spend_on(Kind kind, std::int64_t messages) {
    const Duration cost = prices_[kind].base * messages;
    load_.busy[kind] = load_.busy[kind] + cost;
    return cost;
  }

  // Counts the messages by which so many tasks would reach this state, if their job does not reach
  // the master at all. They wait only for each other, and delay nothing.
  void count_left_out(TaskState state, std::int64_t tasks, Time now);

  [[nodiscard]] const MasterLoad& load() const { return load_; }

 private:
  struct Price {
    Duration base;  // With the part for the size of the cluster.
    Duration per_item;
  };
  struct Server {
    NodeId node;
    Time free;              // When it has done all its work.
    std::deque<Time> done;  // Of the messages that were waiting when the last one came.
  };

  [[nodiscard]] Duration spend(const Body& message, Duration more);
  // Of an update and its acknowledgement for each task.
  [[nodiscard]] Duration updates_of(const std::vector<AllotmentPart>& parts) const;
  // Of the update about this state, and of what follows from it.
  [[nodiscard]] Duration update_to(TaskState state) const;
  [[nodiscard]] Server& server_of(NodeId master);

  bool used_ = false;
  std::uint32_t inbox_max_ = 0;
  std::vector<Server> servers_;  // By index of the master.
  std::array<Price, kKinds> prices_{};
  Duration transition_;  // The cost of an update that is left out.
  Duration run_;         // Of the allocator, after REVIVE.
  Time latest_run_;
  Time left_out_done_;
  MasterLoad load_;
};

// The number of tasks, offers or shapes that a message names. 0 if it has no such list.
[[nodiscard]] std::int64_t items_of(const Body& message);

}  // namespace meseta
