#include "backends/linux/daemon/why/diagnoses.hpp"

namespace meseta {

const OfferDiagnosis* Diagnoses::find(const AllocatorBooks& allocator, FrameworkId framework,
                                      const std::optional<Text>& role, Time now) {
  const Query query{framework, role};
  if (!finished_.contains(query)) step(allocator, query, advanced_ ? SIZE_MAX : kAgentsAtOnce, now);
  const auto found = finished_.find(query);
  return found == finished_.end() ? nullptr : &found->second;
}

void Diagnoses::advance(const AllocatorBooks& allocator, Time now) {
  advanced_ = true;
  step(allocator, unfinished_.begin()->first, kAgentsAtOnce, now);
}

void Diagnoses::step(const AllocatorBooks& allocator, Query query, std::size_t agents, Time now) {
  auto diagnosis = allocator.diagnose_step({.framework = query.first, .role = query.second}, now,
                                           agents, unfinished_[query]);
  if (diagnosis && !*diagnosis) return;
  unfinished_.erase(query);
  if (diagnosis) finished_.emplace(std::move(query), **std::move(diagnosis));
}

}  // namespace meseta
