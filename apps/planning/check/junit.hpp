// JUnitSuite is the result of `meseta check` in the XML that CI services read: a case for each
// seed.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "planning/check/check_plan.hpp"
#include "planning/check/verdict.hpp"

namespace meseta::planning {

// Further seeds that have passed share one case.
inline constexpr std::uint64_t kJUnitPassesMax = 10'000;

// The texts can have any bytes.
struct JUnitSuite {
  enum class Outcome : std::uint8_t { Passed, Failure, Error, Skipped };
  struct Case {
    std::string name;
    Outcome outcome = Outcome::Passed;
    std::string type;
    std::string message;
    std::string details;
    std::string output;
    Duration took;
  };

  std::string name;
  std::vector<Case> cases;
  std::string output;
  Duration took;

  void add_other_passes(std::uint64_t count);
  // For --require-coverage.
  void add_coverage(const Verdict& verdict);
  // Why the check as a whole has no result. Empty: nothing is added.
  void add_error(const std::string& why);
};

[[nodiscard]] std::string seed_name(std::uint64_t seed);

// `ran` is the result of Campaign::run().
[[nodiscard]] JUnitSuite campaign_junit(const CheckPlan& plan, const Campaign& campaign,
                                        const Verdict& verdict, const Result<void>& ran);

[[nodiscard]] std::string junit_xml(const JUnitSuite& suite);

}  // namespace meseta::planning
