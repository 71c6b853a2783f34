// DryRunReport holds the results of a dry run, both as text for the user and as the answers that
// determine the exit status.
#pragma once

#include <string>

#include "planning/dry_run/dry_run.hpp"

namespace meseta::cli {

struct DryRunReport {
  // The values are ordered from best to worst.
  enum class Answer : std::uint8_t { Yes, Unknown, No };

  std::string text;
  Answer fits = Answer::Unknown;
  // Whether the change can be applied without preempting any task.
  Answer avoids_preemption = Answer::Unknown;
  Answer survives = Answer::Unknown;
  Answer has_full_view = Answer::Unknown;
};

[[nodiscard]] DryRunReport report_of(const planning::DryRun& dry_run,
                                     const planning::ClusterImage& cluster);

}  // namespace meseta::cli
