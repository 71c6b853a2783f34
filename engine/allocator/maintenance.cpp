#include "engine/allocator/maintenance.hpp"

#include <algorithm>

#include "engine/base/check.hpp"

namespace meseta {

void Maintenance::set_due(Pair pair, Entry& entry, std::optional<Time> due) {
  if (entry.due == due) return;
  if (entry.due) due_.erase({*entry.due, pair});
  entry.due = due;
  if (due) due_.insert({*due, pair});
}

void Maintenance::erase(Pair pair) {
  const auto found = entries_.find(pair);
  set_due(pair, found->second, std::nullopt);
  by_framework_.erase({pair.framework, pair.agent});
  entries_.erase(found);
}

void Maintenance::drop_agent(AgentSlot agent) {
  for (const Pair pair : of_agent(agent)) erase(pair);
  planned_.clear(agent);
}

void Maintenance::drop_framework(FrameworkSlot framework) {
  for (const Pair pair : of_framework(framework)) erase(pair);
}

void Maintenance::add_use(Pair pair, const Resources& resources) {
  CHECK(planned(pair.agent));
  entries_[pair].used += resources;
  by_framework_.insert({pair.framework, pair.agent});
}

void Maintenance::end_use(Pair pair, const Resources& resources) {
  const auto found = entries_.find(pair);
  if (found == entries_.end()) return;
  Entry& entry = found->second;
  entry.used.subtract_saturating(resources);
  if (entry.used.empty()) set_due(pair, entry, std::nullopt);
}

void Maintenance::ask(Pair pair, Time from) {
  const auto found = entries_.find(pair);
  if (found == entries_.end()) return;
  Entry& entry = found->second;
  if (entry.asked || entry.used.empty()) return;
  const Time due = std::max(from, entry.refuses_until);
  set_due(pair, entry, entry.due ? std::min(due, *entry.due) : due);
}

void Maintenance::call_off(Pair pair) {
  const auto found = entries_.find(pair);
  if (found != entries_.end()) set_due(pair, found->second, std::nullopt);
}

bool Maintenance::asked(Pair pair) const {
  const auto found = entries_.find(pair);
  return found != entries_.end() && found->second.asked;
}

void Maintenance::take_back(Pair pair) {
  const auto found = entries_.find(pair);
  if (found != entries_.end()) found->second.asked = false;
}

void Maintenance::refuse(Pair pair, Time until) {
  const auto found = entries_.find(pair);
  if (found != entries_.end()) found->second.refuses_until = until;
}

void Maintenance::drop_refusal(Pair pair) { refuse(pair, Time{}); }

std::optional<Time> Maintenance::next() const {
  if (due_.empty()) return std::nullopt;
  return due_.begin()->first;
}

void Maintenance::take(Time now, std::vector<Pair>& pairs) {
  if (batch_ && !due_.empty() && due_.begin()->first <= now) next_batch_ = now + *batch_;
  while (!due_.empty() && due_.begin()->first <= now) {
    const Pair pair = due_.begin()->second;
    Entry& entry = entries_.find(pair)->second;
    set_due(pair, entry, std::nullopt);
    entry.asked = true;
    pairs.push_back(pair);
  }
}

std::vector<Maintenance::Pair> Maintenance::of_agent(AgentSlot agent) const {
  std::vector<Pair> pairs;
  if (!planned(agent)) return pairs;
  for (auto entry = entries_.lower_bound({agent, 0});
       entry != entries_.end() && entry->first.agent == agent; ++entry) {
    pairs.push_back(entry->first);
  }
  return pairs;
}

std::vector<Maintenance::Pair> Maintenance::of_framework(FrameworkSlot framework) const {
  std::vector<Pair> pairs;
  for (auto entry = by_framework_.lower_bound({framework, 0});
       entry != by_framework_.end() && entry->first == framework; ++entry) {
    pairs.push_back({entry->second, framework});
  }
  return pairs;
}

}  // namespace meseta
