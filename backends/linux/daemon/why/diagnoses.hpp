// Diagnoses collects the allocator's diagnoses that are needed to answer one /why request.
//
// A diagnosis examines every agent, which in a large cluster would delay launches. So it is
// computed in steps, and the engine runs between the steps.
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

  // Returns the diagnosis for the framework and role. If it is not finished, this call runs one
  // step of it. Returns null if the diagnosis needs more steps, or if the framework has been
  // removed.
  [[nodiscard]] const OfferDiagnosis* find(const AllocatorBooks& allocator, FrameworkId framework,
                                           const std::optional<Text>& role, Time now);

  // Returns the number of diagnoses that need more steps.
  [[nodiscard]] std::size_t unfinished() const { return unfinished_.size(); }
  // Runs one step of an unfinished diagnosis. After the first call of this function, find()
  // completes each new diagnosis in a single step, so that frameworks that keep being added cannot
  // delay the answer forever.
  void advance(const AllocatorBooks& allocator, Time now);

 private:
  using Query = std::pair<FrameworkId, std::optional<Text>>;

  void step(const AllocatorBooks& allocator, Query query, std::size_t agents, Time now);

  std::map<Query, DiagnosisProgress> unfinished_;
  std::map<Query, OfferDiagnosis> finished_;
  bool advanced_ = false;
};

}  // namespace meseta
