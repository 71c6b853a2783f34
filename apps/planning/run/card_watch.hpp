// CardWatch records the use of GPU cards by observing when tasks are launched and when they end.
//
// A task holds its cards from its launch to its end, but its GPU seconds count only from when it
// starts running. The cards of a crashed agent become free when the agent boots again. With
// `detail: placement`, agents produce no such events. CardWatch then gets its input through the
// Checker interface, and frees the cards of a lost agent immediately.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "backends/sim/world.hpp"
#include "engine/base/time.hpp"
#include "engine/loop/dispatcher.hpp"
#include "model/results/card_book.hpp"

namespace meseta::planning {

class CardWatch final : public Observer, public Checker {
 public:
  // `cards` holds the number of GPU cards of each agent, indexed by Boot::index.
  CardWatch(Time start, const std::vector<std::uint32_t>& cards);

  // Makes the watch take all times from `world`, because the clocks of individual nodes can differ.
  // Call this before the first event.
  void use_clock_of(const World& world) { world_ = &world; }
  // Moves the start of the measurement to a later time. No task may have been launched yet.
  void start_at(Time now) { ledger_.start_at(now); }

  void handled(const Handled& what, std::span<const Want> wants) override;
  using Checker::handled;
  void launched(const Run& run, Time now) override;
  void gone(const Run& run, Time now) override;

  [[nodiscard]] GpuUse use(Time end) const { return ledger_.use(end); }
  [[nodiscard]] const CardBook& book() const { return ledger_; }

 private:
  struct Held {
    Cards cards;
    // The time at which the task started running, or kTimeMax if it has not started.
    Time started = kTimeMax;
  };
  struct Agent {
    bool known = false;
    std::uint32_t index = 0;
    std::map<TaskId, Held> tasks;
  };

  [[nodiscard]] std::uint32_t index_of(const Run& run) const;
  void boot(NodeId node, const Boot& boot);
  void launch(NodeId node, const RunTask& run);
  void resize(Agent& agent, const RunTask& run);
  void end(Agent& agent, const TaskId& task);

  CardBook ledger_;
  const World* world_ = nullptr;
  std::vector<Agent> agents_;  // The agents, indexed by node id.
  // For each agent, the node id from its latest boot, or UINT32_MAX if it has not booted yet.
  std::vector<std::uint32_t> node_of_;
};

}  // namespace meseta::planning
