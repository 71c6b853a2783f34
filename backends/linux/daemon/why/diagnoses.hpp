// Diagnoses are what the allocator has found for one question of /why.
//
// A diagnosis looks at each agent, which in a large cluster would keep launches waiting. So it is
// made in steps, and the engine runs between them.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <utility>

#include "engine/allocator/books.hpp"

namespace meseta {

class Diagnoses {
 public:
  static constexpr std::size_t kAgentsAtOnce = 64;

  // The first call for a query makes its first step. Null if it needs more, or if the framework has
  // been removed.
  [[nodiscard]] const OfferDiagnosis* find(const AllocatorBooks& allocator, FrameworkId framework,
                                           const std::optional<Text>& role, Time now);

  // The number of queries that need more steps.
  [[nodiscard]] std::size_t unfinished() const { return unfinished_.size(); }
  // Makes a step of one of them. From then on find() answers a new query in a single step, so that
  // frameworks that come and go cannot delay the answer for ever.
  void advance(const AllocatorBooks& allocator, Time now);

 private:
  using Query = std::pair<FrameworkId, std::optional<Text>>;

  void step(const AllocatorBooks& allocator, Query query, std::size_t agents, Time now);

  std::map<Query, DiagnosisProgress> unfinished_;
  std::map<Query, OfferDiagnosis> finished_;
  bool advanced_ = false;
};

}  // namespace meseta
