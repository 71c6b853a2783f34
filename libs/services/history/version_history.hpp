// The history of a service is its latest versions: who has made each, and how it has fared.
#pragma once

#include <vector>

#include "services/change_facts.hpp"
#include "services/status.hpp"

namespace meseta::services {

inline constexpr std::size_t kHistorySizeMax = 10;

// Adds the target if it is new, and forgets the oldest version.
void note_version(Service& service, const ChangeFacts& facts);
// Of the target.
void note_outcome(Service& service, PastVersion::Outcome outcome);
// The keys of a services file in which two tasks differ.
[[nodiscard]] std::vector<std::string> changed_keys(const TaskSpec& a, const TaskSpec& b);
// Those count as `environment` there.
[[nodiscard]] bool differ_in_secrets(const TaskSpec& a, const TaskSpec& b);

// All versions to which it can return, the oldest first.
[[nodiscard]] std::vector<VersionStatus> history_of(const Service& service);

}  // namespace meseta::services
