#include "engine/allocator/candidates.hpp"

#include <algorithm>
#include <utility>

#include "engine/base/check.hpp"

namespace meseta {

Time Candidates::grid_after(Time t) const {
  CHECK(t.ns >= 0);
  return Time{(t.ns / interval_.ns + 1) * interval_.ns};
}

void Candidates::promote_waiting(Time now) {
  if (waiting_.empty() || now < waiting_until_) return;
  // Swapping the sets avoids counting their bits again.
  if (ready_.empty()) return std::swap(ready_, waiting_);
  ready_ |= waiting_;
  waiting_.clear();
}

void Candidates::add_ready(AgentSlot agent) {
  ready_.set(agent);
  freed_.clear(agent);
  waiting_.clear(agent);
}

void Candidates::all() {
  ready_ = idle_;
  freed_.clear();
  waiting_.clear();
}

void Candidates::ready(AgentSlot agent) {
  if (idle_.test(agent)) add_ready(agent);
}

void Candidates::changed(AgentSlot agent, Time now) {
  if (!idle_.test(agent)) return;
  if (batch_) return add_batched(agent, now);
  add_ready(agent);
}

void Candidates::freed(AgentSlot agent, Time now) {
  if (!idle_.test(agent)) return;
  if (batch_) return add_batched(agent, now);
  from(agent, grid_after(now), now);
}

void Candidates::add_batched(AgentSlot agent, Time now) {
  from(agent, grid_after(now), now);
  if (!ready_.test(agent)) freed_.set(agent);
}

void Candidates::all_changed(Time now) {
  if (batch_) return all_freed(now);
  all();
}

void Candidates::all_freed(Time now) {
  if (!batch_) return all_from(grid_after(now), now);
  all_from(grid_after(now), now);
  // `waiting_` has all idle agents that are not ready. Agents that are already in `freed_` stay
  // there.
  freed_ |= waiting_;
}

void Candidates::all_from(Time grid, Time now) {
  if (idle_.empty()) return;
  promote_waiting(now);
  if (grid <= now) return all();
  CHECK(waiting_.empty() || waiting_until_ == grid);
  waiting_until_ = grid;
  waiting_.assign_difference(idle_, ready_);
}

void Candidates::from(AgentSlot agent, Time grid, Time now) {
  if (!idle_.test(agent)) return;
  promote_waiting(now);
  if (ready_.test(agent)) return;
  if (grid <= now) {
    ready_.set(agent);
    return;
  }
  CHECK(waiting_.empty() || waiting_until_ == grid);
  waiting_until_ = grid;
  waiting_.set(agent);
}

std::optional<Time> Candidates::next(Time now, std::optional<Time> filter_end) const {
  if (idle_.empty()) return std::nullopt;
  if (!ready_.empty()) return now;
  std::optional<Time> next;
  if (!waiting_.empty()) {
    // `filter_end` can be ignored here. Expired filters have already been handled, so no remaining
    // filter can make a run due before `waiting_until_`.
    next = waiting_until_;
  } else if (filter_end) {
    next = grid_after(*filter_end);
  }
  if (!freed_.empty()) next = std::min(next.value_or(batch_from_), batch_from_);
  if (next) next = std::max(*next, now);
  return next;
}

std::optional<Time> Candidates::due(AgentSlot agent, Time now) const {
  if (ready_.test(agent)) return now;
  std::optional<Time> due;
  if (waiting_.test(agent)) due = waiting_until_;
  if (freed_.test(agent)) due = std::min(due.value_or(batch_from_), batch_from_);
  if (due) due = std::max(*due, now);
  return due;
}

void Candidates::take(Time now, std::vector<AgentSlot>& agents) {
  promote_waiting(now);
  if (!freed_.empty() && batch_from_ <= now) {
    ready_ |= freed_;
    freed_.clear();
    waiting_ -= ready_;
    batch_from_ = now + *batch_;
  } else {
    freed_ -= ready_;
  }
  ready_.for_each([&](AgentSlot agent) { agents.push_back(agent); });
  ready_.clear();
}

}  // namespace meseta
