// CardBook is how much of the GPU cards tasks use, for each card and summed over time.
//
//     card     0         1         2         3
//           [######## ][####     ][         ][#########]
//              0.1       0.5       1          0           free: 1.6, of which 0.6 fragmented
//
// The free part of a card that is partly used is fragmented: only tasks that need less than a card
// can use it. The caller numbers the agents.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/base/int128.hpp"
#include "engine/base/time.hpp"
#include "engine/resources/cards.hpp"
#include "model/results/summary.hpp"
#include "model/results/wide.hpp"

namespace meseta {

class CardBook {
 public:
  explicit CardBook(Time start) : now_(start) {}

  // The first agent is number 0, the next one number 1 and so on.
  void add_agent(std::uint32_t cards) { agents_.emplace_back(cards), capacity_ += 1000LL * cards; }
  [[nodiscard]] bool empty() const { return capacity_ == 0; }
  // Moves the start to a later time. No task has used a card so far.
  void start_at(Time now) { now_ = now; }

  // A task takes these cards, or releases them after `held`. `now` must not decrease. The cards
  // must be free when they are taken.
  void take(std::uint32_t agent, const Cards& cards, Time now);
  void leave(std::uint32_t agent, const Cards& cards, Duration held, Time now);

  // At present, in thousandths of a card.
  [[nodiscard]] std::int64_t held_milli() const { return held_; }
  [[nodiscard]] std::int64_t fragmented_milli() const { return fragmented_; }
  // Use from the start until `end`, which is not before the last change.
  [[nodiscard]] GpuUse use(Time end) const;

 private:
  void move_to(Time now);
  void change(std::uint32_t agent, const Cards& cards, bool taken);

  Time now_;
  std::int64_t capacity_ = 0;  // All amounts are in thousandths of a card.
  std::int64_t held_ = 0;
  std::int64_t held_max_ = 0;
  std::int64_t fragmented_ = 0;
  Int128 free_sum_ = 0;  // All sums are in thousandths times nanoseconds.
  Int128 fragmented_sum_ = 0;
  Int128 ended_sum_ = 0;
  std::vector<std::vector<std::uint16_t>> agents_;  // Used part of each card, by agent.
};

}  // namespace meseta
