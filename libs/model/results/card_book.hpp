// CardBook tracks how much of each GPU card is used by tasks, and sums the use over time.
//
//     card     0         1         2         3
//           [######## ][####     ][         ][#########]
//              0.1       0.5       1          0           free: 1.6, of which 0.6 fragmented
//
// The free part of a partly used card counts as fragmented, because only tasks that need less than
// a whole card can use it. The caller identifies agents by the order in which it added them.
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

  // Adds an agent with this number of cards. Agents are numbered from 0 in the order of the calls.
  void add_agent(std::uint32_t cards) { agents_.emplace_back(cards), capacity_ += 1000LL * cards; }
  [[nodiscard]] bool empty() const { return capacity_ == 0; }
  // Moves the start of the measurement to the later time `now`. No task may have used a card yet.
  void start_at(Time now) { now_ = now; }

  // take() records that a task starts to use `cards`, which must be free. leave() records that a
  // task releases `cards` after using them for the duration `held`. `now` must not decrease from
  // one call to the next.
  void take(std::uint32_t agent, const Cards& cards, Time now);
  void leave(std::uint32_t agent, const Cards& cards, Duration held, Time now);

  // Returns the GPU capacity that tasks currently use, in thousandths of a card.
  [[nodiscard]] std::int64_t held_milli() const { return held_; }
  [[nodiscard]] std::int64_t fragmented_milli() const { return fragmented_; }
  // Returns the GPU use from the start until `end`. `end` must not be earlier than the last call of
  // take() or leave().
  [[nodiscard]] GpuUse use(Time end) const;

 private:
  void move_to(Time now);
  void change(std::uint32_t agent, const Cards& cards, bool taken);

  Time now_;
  std::int64_t capacity_ = 0;  // All amounts are in thousandths of a card.
  std::int64_t held_ = 0;
  std::int64_t held_max_ = 0;
  std::int64_t fragmented_ = 0;
  Int128 free_sum_ = 0;  // All sums are in thousandths of a card times nanoseconds.
  Int128 fragmented_sum_ = 0;
  Int128 ended_sum_ = 0;
  // The used part of each card in thousandths, indexed by agent and then by card.
  std::vector<std::vector<std::uint16_t>> agents_;
};

}  // namespace meseta
