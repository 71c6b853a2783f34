#include "model/workload/wait_reasons.hpp"

#include <algorithm>

namespace meseta {

void WaitReasons::begin(std::uint32_t demand) {
  Notes& notes = notes_[demand];
  notes.waits = true;
  notes.checks = checks_;
  if (notes.listed) return;
  notes.listed = true;
  notes.next = kNone;
  notes.previous = last_;
  (last_ == kNone ? first_ : notes_[last_].next) = demand;
  last_ = demand;
}

void WaitReasons::end(std::uint32_t demand) {
  catch_up(demand, notes_[demand]);
  notes_[demand].waits = false;
  ended_.push_back(demand);
}

void WaitReasons::unlist_ended() {
  for (const std::uint32_t demand : ended_) {
    Notes& notes = notes_[demand];
    if (notes.waits || !notes.listed) continue;
    notes.listed = false;
    (notes.previous == kNone ? first_ : notes_[notes.previous].next) = notes.next;
    (notes.next == kNone ? last_ : notes_[notes.next].previous) = notes.previous;
  }
  ended_.clear();
}

std::vector<std::uint32_t> WaitReasons::waiting(std::size_t count_max) const {
  std::vector<std::uint32_t> some;
  for (std::uint32_t i = first_; i != kNone && some.size() < count_max; i = notes_[i].next) {
    some.push_back(i);
  }
  return some;
}

void WaitReasons::looked(Time now) {
  unlist_ended();
  if (first_ == kNone) return;
  ++checks_;
  last_check_ = now;
  for (std::uint32_t i = 0; i < placer_.offers(); ++i) {
    if (placer_.full(i)) continue;
    // If there is only one demand, record its obstacle directly instead of storing the offer.
    notes_.size() == 1 ? note(notes_[0], placer_.agent(i), placer_.obstacle(0, i)) : remember(i);
  }
}

void WaitReasons::remember(std::uint32_t offer) {
  const auto [number, agent_class] = placer_.agent(offer);
  if (number >= seen_.size()) seen_.resize(std::size_t{number} + 1);
  Seen& agent = seen_[number];
  if (agent.check != 0) {
    (agent.newer == kNone ? newest_ : seen_[agent.newer].older) = agent.older;
    if (agent.older != kNone) seen_[agent.older].newer = agent.newer;
  }
  const Resources& left = placer_.left(offer);
  agent = {.check = checks_,
           .older = newest_,
           .agent_class = agent_class,
           .amounts = Placer::amounts_of(left),
           .left = left};
  if (newest_ != kNone) seen_[newest_].newer = number;
  newest_ = number;
}

void WaitReasons::catch_up(std::uint32_t demand, Notes& notes) const {
  if (!notes.waits || notes.checks == checks_) return;
  const Placer::Amounts needs = placer_.needs(demand);
  // For each agent class, the reason why it can never run the demand, if there is one.
  std::vector<std::optional<Obstacle>> never;
  for (std::uint32_t i = newest_; i != kNone && seen_[i].check > notes.checks; i = seen_[i].older) {
    const Seen& agent = seen_[i];
    while (agent.agent_class >= never.size()) {
      never.push_back(placer_.verdict(demand, static_cast<std::uint32_t>(never.size())));
    }
    Obstacle why = Obstacle::NoCpus;
    if (never[agent.agent_class]) {
      why = *never[agent.agent_class];
    } else if (agent.amounts[0] >= needs[0]) {
      why = agent.amounts[1] < needs[1] ? Obstacle::NoMem : placer_.missing(demand, agent.left);
    }
    note(notes, {i, agent.agent_class}, why);
  }
  notes.failed = last_check_;
  notes.checks = checks_;
}

void WaitReasons::note(Notes& notes, AgentClasses::Agent agent, Obstacle why) const {
  notes.cached.reset();
  if (agent.number >= notes.on.size()) notes.on.resize(std::size_t{agent.number} + 1);
  const std::size_t cells = classes_.classes().size() * kObstacles;
  if (cells > notes.counts.size()) notes.counts.resize(cells);
  std::uint8_t& seen = notes.on[agent.number];
  std::uint32_t* const counts = &notes.counts[std::size_t{agent.agent_class} * kObstacles];
  // The value 0 means NotOffered, which has no count to decrement.
  if (seen != 0) --counts[seen];
  seen = static_cast<std::uint8_t>(why);
  ++counts[seen];
}

bool WaitReasons::failed_since(std::uint32_t demand, Time since) const {
  const Notes& notes = notes_[demand];
  return (notes.waits && notes.checks < checks_ ? last_check_ : notes.failed) >= since;
}

const ClassObstacles& WaitReasons::told(std::uint32_t demand) {
  Notes& notes = notes_[demand];
  catch_up(demand, notes);
  if (!notes.cached) notes.cached = summary(demand, notes);
  return *notes.cached;
}

ClassObstacles WaitReasons::obstacles(std::uint32_t demand) const {
  Notes notes = notes_[demand];
  catch_up(demand, notes);
  return summary(demand, notes);
}

ClassObstacles WaitReasons::summary(std::uint32_t demand, const Notes& notes) const {
  ClassObstacles all;
  const auto& classes = classes_.classes();
  for (std::uint32_t of = 0; of < classes.size(); ++of) {
    std::uint32_t unseen = classes[of].count;
    if (const auto never = placer_.verdict(demand, of)) {
      if (unseen > 0) all.push_back({of, *never, unseen});
      continue;
    }
    const std::size_t cell = std::size_t{of} * kObstacles;
    std::uint32_t seen = 0;
    for (std::uint32_t why = 1; why < kObstacles; ++why) {
      if (cell + why < notes.counts.size()) seen += notes.counts[cell + why];
    }
    unseen -= std::min(unseen, seen);
    if (unseen > 0) all.push_back({of, Obstacle::NotOffered, unseen});
    for (std::uint32_t why = 1; why < kObstacles; ++why) {
      if (cell + why >= notes.counts.size() || notes.counts[cell + why] == 0) continue;
      all.push_back({of, static_cast<Obstacle>(why), notes.counts[cell + why]});
    }
  }
  return all;
}

}  // namespace meseta
