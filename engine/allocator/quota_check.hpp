// check() validates quotas before they are set.
//
// Either all quotas of a call are set, or none is. read_quota() checks each quota on its own.
// check() also tests the new quotas together with the existing quotas of other roles. The following
// rules apply to each resource, where n is a role:
//
//     effective(n) = guarantee(n), if it is more than 0,
//                    otherwise the sum of effective over n's children
//
//  1. If a role has a guarantee, the sum of effective() over its children is at most that
//  guarantee.
//     Otherwise its children count as children of the nearest ancestor with a guarantee.
//  2. effective(n) is at most the limit of n, and so is each guarantee below n.
//  3. No sum of effective() exceeds kQuantityMax.
//  4. Unless the change is forced, a new or lowered limit is at least the role's consumption.
//  5. Unless the change is forced, the sum of effective() over top-level roles is at most the
//     capacity, if a capacity is given. A sum that does not grow is always accepted, so that
//     guarantees can be lowered after a loss of agents.
//
// An error names the role and the field of the quota that causes it. The cost of a check is that of
// sorting all quotas once.
#pragma once

#include <cstddef>
#include <vector>

#include "engine/allocator/quotas.hpp"
#include "engine/base/result.hpp"
#include "engine/resources/quantities.hpp"
#include "engine/resources/quota_config.hpp"

namespace meseta {

inline constexpr std::size_t kQuotaConfigsMax = 1024;  // The maximum number of quotas in one call.
// The maximum number of resources in a quota's guarantees, and also in its limits.
inline constexpr std::size_t kQuotaNamesMax = 64;

struct QuotaCheck {
  bool forced = false;
  // The total resources of all agents. If null, the guarantees are not checked against the
  // cluster's capacity (rule 5).
  const Quantities* capacity = nullptr;
};

// Validates a single quota and converts it to a Quota. Returns an error for an invalid role or the
// role `*`; an invalid or duplicate resource name; a quota on ports; an amount below 0 or above
// kQuantityMax; a guarantee above the limit; more than kQuotaNamesMax resources in a list; invalid
// priorities; and `lend` without guarantees.
[[nodiscard]] Result<Quota> read_quota(const QuotaConfig& config);

// Validates one list of guarantees or limits, by the rules that read_quota() applies to such a
// list.
[[nodiscard]] Result<void> validate_amounts(const std::vector<Quantities::Amount>& amounts);

// Checks the quotas without setting them.
[[nodiscard]] Result<void> check(const Quotas& quotas, const std::vector<QuotaConfig>& configs,
                                 const QuotaCheck& given);

// Checks the quotas, and sets all of them if they are valid.
[[nodiscard]] Result<void> configure(Quotas& quotas, const std::vector<QuotaConfig>& configs,
                                     const QuotaCheck& given);

}  // namespace meseta
