// AllocatorBooks is the read-only part of an allocator: totals, shares, quotas and statistics.
//
// Code that only reports or compares the allocator's state takes this class, so that it cannot
// change the allocator.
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

  // Returns the total resources of the agent, which must be known.
  [[nodiscard]] const Resources& total(AgentId agent) const;
  // Returns the agent's resources that are neither offered nor in use. A shared volume is included
  // only if no offer or task holds it.
  [[nodiscard]] Resources free(AgentId agent) const;
  // Returns the number of offers and tasks that hold this shared volume of the agent.
  [[nodiscard]] std::uint64_t uses(AgentId agent, const Resource& volume) const;

  // The type of a dominant share. The next three functions return figures for all roles of a
  // framework together. The framework must be known.
  using Share = AllocatorShare;
  [[nodiscard]] Share dominant_share(FrameworkId framework) const;
  // Returns the scalar resources that are offered to the framework.
  [[nodiscard]] Quantities offered(FrameworkId framework) const;
  // Returns the scalar resources that the framework uses.
  [[nodiscard]] Quantities used(FrameworkId framework) const;
  // These functions return a framework's figures in a single role. The framework need not be
  // subscribed in that role.
  [[nodiscard]] Quantities used(FrameworkId framework, const Text& role) const;
  [[nodiscard]] Quantities offered(FrameworkId framework, const Text& role) const;
  [[nodiscard]] std::uint64_t filters(FrameworkId framework, const Text& role) const;
  [[nodiscard]] bool suppressed(FrameworkId framework, const Text& role) const;
  // Returns the dominant share that a client would have if it held the resources `held`.
  [[nodiscard]] Share share_of(const Quantities& held) const;

  [[nodiscard]] const Quotas& quotas() const;
  [[nodiscard]] const TeamBooks& teams() const;
  // Returns the sum of the non-revocable resources of all agents.
  [[nodiscard]] const Quantities& capacity() const;
  // Returns the sum of the revocable resources of all agents, which capacity() does not include.
  [[nodiscard]] Quantities revocable() const;
  // Returns true if an agent with these total resources can be added without any cluster-wide sum
  // exceeding kQuantityMax.
  [[nodiscard]] bool admits(const Resources& total) const;

  // Explains why the queried clients get no offers at present. If the query is invalid, returns an
  // error that names the invalid field.
  [[nodiscard]] Result<OfferDiagnosis> diagnose(const OfferDiagnosisQuery& query, Time now) const;
  [[deprecated("use diagnose")]] [[nodiscard]] Result<OfferDiagnosis> why(
      const OfferDiagnosisQuery& query, Time now) const {
    return diagnose(query, now);
  }
  // Computes the result of diagnose() in several calls, each of which examines at most `agents_max`
  // agents. The last call returns the diagnosis, in which ClientDiagnosis::blocked is not set.
  // Earlier calls return no value. The allocator may change between calls. Each agent is then
  // reported as it was during the call that examined it.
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
