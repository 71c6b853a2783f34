// The history of a service lists its latest versions, with the author and the outcome of each.
#pragma once

#include <vector>

#include "services/change_facts.hpp"
#include "services/status.hpp"

namespace meseta::services {

inline constexpr std::size_t kHistorySizeMax = 10;

// Adds the service's target version to its history if the version is new. If the history is full,
// the oldest version is dropped.
void note_version(Service& service, const ChangeFacts& facts);
// Records the outcome of the service's target version in its history.
void note_outcome(Service& service, PastVersion::Outcome outcome);
// Returns the keys of a services file in which the two tasks differ.
[[nodiscard]] std::vector<std::string> changed_keys(const TaskSpec& a, const TaskSpec& b);
// Returns true if the two tasks differ in a secret environment variable. changed_keys() reports
// such a difference only as `environment`.
[[nodiscard]] bool differ_in_secrets(const TaskSpec& a, const TaskSpec& b);

// Returns all versions to which the service can be rolled back, oldest first.
[[nodiscard]] std::vector<VersionStatus> history_of(const Service& service);

}  // namespace meseta::services
