// JUnitSuite is the result of `meseta check` in the JUnit XML format that CI services read. Each
// seed is one test case.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "planning/check/check_plan.hpp"
#include "planning/check/verdict.hpp"

namespace meseta::planning {

// The maximum number of passed seeds that get their own test case. All further passed seeds share
// one test case.
inline constexpr std::uint64_t kJUnitPassesMax = 10'000;

// A suite of test cases. Its strings may contain arbitrary bytes, because junit_xml() escapes them.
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
  // Adds the test case for --require-coverage. The case fails if some kind of fault never occurred
  // or some probe was never reached.
  void add_coverage(const Verdict& verdict);
  // Adds an error case that says why the check as a whole has no result. Does nothing if `why` is
  // empty.
  void add_error(const std::string& why);
};

[[nodiscard]] std::string seed_name(std::uint64_t seed);

// Builds the test suite for a campaign. `ran` is the result of Campaign::run().
[[nodiscard]] JUnitSuite campaign_junit(const CheckPlan& plan, const Campaign& campaign,
                                        const Verdict& verdict, const Result<void>& ran);

[[nodiscard]] std::string junit_xml(const JUnitSuite& suite);

}  // namespace meseta::planning
