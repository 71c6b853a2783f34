// check() is the validation of quotas before they are set.
//
// Either all quotas of a call are set or none. read_quota() checks each of them alone. check()
// tests all quotas together, the new ones and those of other roles. The rules, for each resource:
//
//     effective(n) = guarantee(n), if it is more than 0,
//                    otherwise the sum of effective over n's children
//
//  1. The sum of effective over the children of a role is at most the role's guarantee, if it has
//     one. If not, its children count as children of the next role above with a guarantee.
//  2. effective(n) is at most the limit of n, and so is each guarantee below n.
//  3. No sum of effective exceeds kQuantityMax.
//  4. Unless forced: a limit that is new or lower than before is at least the role's consumption.
//  5. Unless forced: the sum of effective over top-level roles is at most the capacity, if one is
//     given. A sum that does not grow is accepted, so that guarantees can be lowered after a loss
//     of agents.
//
// A refusal names the role and the field of the quota that causes it. A check sorts all quotas
// once.
#pragma once

#include <cstddef>
#include <vector>

#include "engine/allocator/quotas.hpp"
#include "engine/base/result.hpp"
#include "engine/resources/quantities.hpp"
#include "engine/resources/quota_config.hpp"

namespace meseta {

inline constexpr std::size_t kQuotaConfigsMax = 1024;  // The most quotas in one call.
inline constexpr std::size_t kQuotaNamesMax = 64;      // The most resources in one field.

struct QuotaCheck {
  bool forced = false;
  const Quantities* capacity = nullptr;  // The total of all agents. Null to skip rule 5.
};

// Refuses an invalid role and the role `*`; invalid and duplicate names of resources, and ports; an
// amount below 0 or above kQuantityMax; a guarantee above the limit; and more than kQuotaNamesMax
// names.
[[nodiscard]] Result<Quota> read_quota(const QuotaConfig& config);

// Applies the rules of read_quota() for one list of guarantees or limits.
[[nodiscard]] Result<void> validate_amounts(const std::vector<Quantities::Amount>& amounts);

// Checks the quotas without setting them.
[[nodiscard]] Result<void> check(const Quotas& quotas, const std::vector<QuotaConfig>& configs,
                                 const QuotaCheck& given);

// Checks the quotas and sets them.
[[nodiscard]] Result<void> configure(Quotas& quotas, const std::vector<QuotaConfig>& configs,
                                     const QuotaCheck& given);

}  // namespace meseta
