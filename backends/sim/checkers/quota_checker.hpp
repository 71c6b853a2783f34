// QuotaChecker checks that no offer takes a role above its quota limit.
//
//     limit        8 ------------------------------------
//     held         5     7 (an offer of 2)     9: an agent reregistered with tasks
//     offers             allowed               none of the resource above its limit
//
// A role holds all resources that are reserved for it or its descendants, and the unreserved,
// non-revocable resources that these roles use or are offered. A role may hold more than its limit
// after the limit was lowered or an agent reregistered. The role must then not be offered more of
// that resource.
#pragma once

#include <map>
#include <vector>

#include "backends/sim/checkers/leader_books.hpp"
#include "engine/resources/quota_config.hpp"

namespace meseta {

class QuotaChecker final : public Checker {
 public:
  // `quotas` apply as long as the registry has none. `books` must see each event before this
  // checker does.
  QuotaChecker(const LeaderBooks& books, std::vector<QuotaConfig> quotas)
      : ledger_(books), quotas_(std::move(quotas)) {}

  [[nodiscard]] EventFilter watched() const override;
  void handled(const Handled& what, std::span<const Want> wants, Time now) override;

 private:
  void check(const QuotaConfig& quota, const Offers& offers, Time now) const;
  [[nodiscard]] Quantities held(const Text& role) const;

  const LeaderBooks& ledger_;
  std::vector<QuotaConfig> quotas_;
};

}  // namespace meseta
