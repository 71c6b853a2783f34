// A DryRunReport is the answers of a dry run, for people and for the exit status.
#pragma once

#include <string>

#include "planning/dry_run/dry_run.hpp"

namespace meseta::cli {

struct DryRunReport {
  enum class Answer : std::uint8_t { Yes, Unknown, No };  // A later one is worse.

  std::string text;
  Answer fits = Answer::Unknown;
  Answer spares = Answer::Unknown;  // It preempts nothing.
  Answer survives = Answer::Unknown;
  Answer sees_all = Answer::Unknown;
};

[[nodiscard]] DryRunReport report_of(const planning::DryRun& dry_run,
                                     const planning::ClusterImage& cluster);

}  // namespace meseta::cli
