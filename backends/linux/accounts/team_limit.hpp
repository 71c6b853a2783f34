// A TeamLimit is the maximum amount of resources that a team may use or reserve. The engine
// enforces the limit.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.hpp"
#include "engine/resources/quantities.hpp"

namespace meseta::accounts {

// Maps a resource name to its limit. A resource that is not in the map is unlimited, which differs
// from a limit of 0. The keys are plain std::strings, because accounts are shared between threads.
using TeamLimit = std::map<std::string, Quantity>;

// Returns `limit` with the changes in `text` applied, such as `cpus:4;mem:none`. Resources that the
// text does not name keep their limits. The text `none` removes all limits.
[[nodiscard]] Result<TeamLimit> changed_limit(TeamLimit limit, std::string_view text);
[[nodiscard]] std::vector<Quantities::Amount> amounts_of(const TeamLimit& limit);
// Formats `limit` as a text such as `cpus:4;mem:8192`, or as `none` if there are no limits.
[[nodiscard]] std::string limit_text(const TeamLimit& limit);

}  // namespace meseta::accounts
