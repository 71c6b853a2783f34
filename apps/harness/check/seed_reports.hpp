// These functions format the results of checking an external framework as text, JSON or JUnit XML.
#pragma once

#include <string>

#include "harness/check/seed_results.hpp"
#include "planning/check/junit.hpp"

namespace meseta::harness {

// Returns the report as text. For each broken rule, it describes one example seed in detail.
[[nodiscard]] std::string seeds_text(const SeedResults& results);
// Returns the report as JSON. The object has all keys of verdict_json(), and additional keys.
[[nodiscard]] std::string seeds_json(const SeedResults& results);
[[nodiscard]] planning::JUnitSuite seeds_junit(const SeedResults& results);

// Returns a phrase such as "failed in 2 of 5 repetitions".
[[nodiscard]] std::string repetitions_text(const FaultShrinker::Tally& tally);

// Returns a message for stderr that explains why some seeds have no verdict, or an empty string if
// every seed has a verdict.
[[nodiscard]] std::string unjudged_text(const SeedResults& results);

}  // namespace meseta::harness
