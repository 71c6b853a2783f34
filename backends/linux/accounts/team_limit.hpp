// A TeamLimit is the most that a team may run and reserve. The engine enforces it.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.hpp"
#include "engine/resources/quantities.hpp"

namespace meseta::accounts {

// A resource that is absent has no limit. That differs from a limit of 0. The keys are plain
// strings, because threads share accounts.
using TeamLimit = std::map<std::string, Quantity>;

// Applies a text such as `cpus:4;mem:none`. The resources that it does not name keep their limits.
// The text `none` removes all limits.
[[nodiscard]] Result<TeamLimit> changed_limit(TeamLimit limit, std::string_view text);
[[nodiscard]] std::vector<Quantities::Amount> amounts_of(const TeamLimit& limit);
// Returns a text such as `cpus:4;mem:8192`, or `none`.
[[nodiscard]] std::string limit_text(const TeamLimit& limit);

}  // namespace meseta::accounts
