#include "testing/outcome.hpp"

#include <algorithm>
#include <cstddef>
#include <ostream>

namespace meseta::test {

namespace {

constexpr std::ptrdiff_t kEntriesBeforeFault = 15;
constexpr std::ptrdiff_t kEntriesPrintedMax = 60;

// Formats the time in seconds and aligns it to the right, as in `   12.050s`.
std::string story_time(Duration at) {
  const std::int64_t millis = at / milliseconds(1);
  const std::string text =
      std::to_string(millis / 1000) + "." + std::to_string(1000 + millis % 1000).substr(1) + "s";
  return std::string(10 - std::min<std::size_t>(text.size(), 10), ' ') + text;
}

// Prints up to kEntriesPrintedMax entries of the story, starting shortly before the first fault.
// The story can be long if tasks end frequently, and the cause of a failure is usually near the
// first fault.
void print_story(std::ostream& out, const Outcome& outcome) {
  const std::vector<StoryEntry>& story = outcome.story;
  const std::vector<Fault>& faults = outcome.scenario.faults;
  if (story.empty()) return;
  std::ptrdiff_t first = 0;
  if (!faults.empty() && std::ssize(story) > kEntriesPrintedMax) {
    const Duration fault = std::ranges::min_element(faults, {}, &Fault::at)->at;
    const auto before = std::ranges::lower_bound(story, fault, {}, &StoryEntry::at) - story.begin();
    first = std::max<std::ptrdiff_t>(before - kEntriesBeforeFault, 0);
  }
  const std::ptrdiff_t end = std::min(first + kEntriesPrintedMax, std::ssize(story));
  out << "story:\n";
  if (first > 0) out << "  (" << first << " earlier entries are in Outcome::story)\n";
  for (auto entry = story.begin() + first; entry != story.begin() + end; ++entry) {
    out << story_time(entry->at) << "  " << entry->text << "\n";
  }
  if (end < std::ssize(story)) {
    out << "  (" << std::ssize(story) - end << " later entries are in Outcome::story)\n";
  }
}

}  // namespace

bool Outcome::passed() const {
  const auto is_met = [](const GoalOutcome& goal) {
    return goal.status == GoalOutcome::Status::Met;
  };
  // Only an outcome that comes from a run has a digest.
  return !digest.empty() && broken_rules.empty() && untested.empty() &&
         std::ranges::all_of(goals, is_met);
}

std::ostream& operator<<(std::ostream& out, Rule rule) {
  switch (rule) {
    case Rule::Invariants:
      return out << "Invariants";
    case Rule::Agreement:
      return out << "Agreement";
    case Rule::NoException:
      return out << "NoException";
  }
  return out;
}

std::ostream& operator<<(std::ostream& out, const Outcome& outcome) {
  out << (outcome.passed() ? "the test passed\n" : "the test did not pass\n");
  for (const BrokenRule& broken : outcome.broken_rules) {
    out << "broken rule " << broken.rule << ": " << broken.message << "\n";
  }
  for (const GoalOutcome& goal : outcome.goals) {
    if (goal.status != GoalOutcome::Status::Missed) continue;
    out << "missed goal: " << goal.goal << "; the value is " << goal.value << "\n";
  }
  for (const std::string& reason : outcome.untested) out << "untested: " << reason << "\n";
  print_story(out, outcome);
  return out << "\n" << outcome.scenario;
}

}  // namespace meseta::test
