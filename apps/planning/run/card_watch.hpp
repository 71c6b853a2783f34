// CardWatch: records the use of GPU cards, from the launches and ends of tasks that it observes.
//
// A task holds its cards from its launch to its end. Card seconds count from the start of the task.
// The cards of an agent that crashed are free when it boots again. With `detail: placement`
// agents have no such events, so it is told as a checker, and frees the cards of a lost agent at
// once.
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
  // `cards`: the number of cards of each agent, by its index in Boot.
  CardWatch(Time start, const std::vector<std::uint32_t>& cards);

  // Call it before the first event. The time is that of the world, as the clocks of nodes may
  // differ.
  void use_clock_of(const World& world) { world_ = &world; }
  // Moves the start to a later time. No task was launched so far.
  void start_at(Time now) { book_.start_at(now); }

  void handled(const Handled& what, std::span<const Want> wants) override;
  using Checker::handled;
  void launched(const Run& run, Time now) override;
  void gone(const Run& run, Time now) override;

  [[nodiscard]] GpuUse use(Time end) const { return book_.use(end); }
  [[nodiscard]] const CardBook& book() const { return book_; }

 private:
  struct Held {
    Cards cards;
    Time started = kTimeMax;  // kTimeMax: not started.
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

  CardBook book_;
  const World* world_ = nullptr;
  std::vector<Agent> agents_;           // By node.
  std::vector<std::uint32_t> node_of_;  // The last node of each agent; UINT32_MAX: none yet.
};

}  // namespace meseta::planning
