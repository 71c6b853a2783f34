// AllocatorBooks is the read-only part of an allocator: totals, shares, quotas and statistics.
//
// Reports and comparisons need no more than this, and cannot change the allocator with it.
#pragma once

#include <cstdint>
#include <memory>

#include "engine/allocator/answers.hpp"
#include "engine/allocator/offer_diagnosis.hpp"
#include "engine/allocator/quotas.hpp"
#include "engine/allocator/team_books.hpp"
#include "engine/allocator/why.hpp"  // Programs expect the older names here, too.
#include "engine/base/id.hpp"
#include "engine/base/result.hpp"
#include "engine/base/time.hpp"
#include "engine/resources/quantities.hpp"
#include "engine/resources/resources.hpp"

namespace meseta {

class AllocatorBooks {
 public:
  AllocatorBooks(const AllocatorBooks&) = delete;
  AllocatorBooks& operator=(const AllocatorBooks&) = delete;

  // The agent must be known.
  [[nodiscard]] const Resources& total(AgentId agent) const;
  [[nodiscard]] Resources free(
      AgentId agent) const;  // With the shared volumes that are not in use.
  // The number of offers and tasks that hold a shared volume of the agent.
  [[nodiscard]] std::uint64_t uses(AgentId agent, const Resource& volume) const;

  // The framework must be known. The figures cover all its roles.
  using Share = AllocatorShare;
  [[nodiscard]] Share dominant_share(FrameworkId framework) const;
  [[nodiscard]] Quantities offered(FrameworkId framework) const;  // Scalars.
  [[nodiscard]] Quantities used(FrameworkId framework) const;     // Scalars.
  // The figures for a single role, whether the framework is subscribed in it or not.
  [[nodiscard]] Quantities used(FrameworkId framework, const Text& role) const;
  [[nodiscard]] Quantities offered(FrameworkId framework, const Text& role) const;
  [[nodiscard]] std::uint64_t filters(FrameworkId framework, const Text& role) const;
  [[nodiscard]] bool suppressed(FrameworkId framework, const Text& role) const;
  // The dominant share of a client that holds this much.
  [[nodiscard]] Share share_of(const Quantities& held) const;

  [[nodiscard]] const Quotas& quotas() const;
  [[nodiscard]] const TeamBooks& teams() const;
  [[nodiscard]] const Quantities& capacity() const;  // The total of all agents.
  [[nodiscard]] Quantities revocable() const;        // What agents lend in addition to that.
  // Whether an agent with this total can be added without a sum above kQuantityMax.
  [[nodiscard]] bool admits(const Resources& total) const;

  // Explains why clients get no offers at present. A refusal names the field of the query.
  [[nodiscard]] Result<OfferDiagnosis> diagnose(const OfferDiagnosisQuery& query, Time now) const;
  [[deprecated("use diagnose")]] [[nodiscard]] Result<OfferDiagnosis> why(
      const OfferDiagnosisQuery& query, Time now) const {
    return diagnose(query, now);
  }
  // The same in steps, each of which examines at most `agents_max` agents. The last one returns the
  // diagnosis, without `blocked`. The allocator can change between steps: an agent counts as it was
  // in its step.
  [[nodiscard]] Result<std::optional<OfferDiagnosis>> diagnose_step(
      const OfferDiagnosisQuery& query, Time now, std::size_t agents_max,
      DiagnosisProgress& progress) const;

  using Stats = AllocatorStats;
  [[nodiscard]] Stats stats() const;

 protected:
  class State;         // See state.hpp.
  class Inquiry;       // See inquiry.hpp.
  class DemandSearch;  // See demand_search.hpp.

  AllocatorBooks();
  ~AllocatorBooks();

  std::unique_ptr<State> state_;
};

}  // namespace meseta
