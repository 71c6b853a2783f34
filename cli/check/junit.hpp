// JUnitSuite is the result of `meseta check` in the XML that CI services read: a case for each
// seed.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "cli/check/verdict.hpp"

namespace meseta::cli {

// Further seeds that have passed share one case.
inline constexpr std::uint64_t kJUnitPassesMax = 10'000;

// The texts can have any bytes.
struct JUnitSuite {
  enum class Outcome : std::uint8_t { Passed, Failure, Error };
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

// Returns `status`. If the file cannot be written: an error, and BadInput in place of Met.
[[nodiscard]] int write_junit(const std::string& path, const JUnitSuite& suite, int status);

}  // namespace meseta::cli
