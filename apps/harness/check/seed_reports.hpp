// The seed reports are the results about an external framework for people, programs and CI.
#pragma once

#include <string>

#include "harness/check/seed_results.hpp"
#include "planning/check/junit.hpp"

namespace meseta::harness {

// It tells one story for each rule.
[[nodiscard]] std::string seeds_text(const SeedResults& results);
// It has the keys of verdict_json(), and more.
[[nodiscard]] std::string seeds_json(const SeedResults& results);
[[nodiscard]] planning::JUnitSuite seeds_junit(const SeedResults& results);

// Such as "failed in 2 of 5 repetitions".
[[nodiscard]] std::string repetitions_text(const FaultShrinker::Tally& tally);

// Why seeds have no verdict, for stderr. Empty: all have one.
[[nodiscard]] std::string unjudged_text(const SeedResults& results);

}  // namespace meseta::harness
