// A RehearsalReport is the answers of a dry run, for people and for the exit status.
#pragma once

#include <string>

#include "planning/rehearsal/rehearsal.hpp"

namespace meseta::cli {

struct RehearsalReport {
  enum class Answer : std::uint8_t { Yes, Unknown, No };  // A later one is worse.

  std::string text;
  Answer fits = Answer::Unknown;
  Answer spares = Answer::Unknown;  // It preempts nothing.
  Answer survives = Answer::Unknown;
  Answer sees_all = Answer::Unknown;
};

[[nodiscard]] RehearsalReport report_of(const planning::Rehearsal& rehearsal,
                                        const planning::PresentCluster& cluster);

}  // namespace meseta::cli
