// StoryWriter is an observer that records the story of a test: the faults, the policy's calls and
// updates, and what really happens to its tasks.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "backends/sim/world.hpp"
#include "testing/outcome.hpp"

namespace meseta::test {

class StoryWriter final : public Checker {
 public:
  static constexpr std::size_t kEntriesMax = 10'000;

  // Sets the world whose events are recorded. Call this before the first event. The world must
  // exist during all later calls.
  void watch(const World& world) { world_ = &world; }

  void add(std::string text, const Text& task = {});
  // Adds an update that the policy receives, unless it only repeats the task's last state.
  void add_update(const StatusUpdate& status);

  void launched(const Run& run, Time now) override;
  void gone(const Run& run, Time now) override;
  [[nodiscard]] EventFilter watched() const override;
  void handled(const Handled& what, std::span<const Want> wants, Time now) override;

  // Returns true if an agent has accepted at least one task whose launch did not fail.
  [[nodiscard]] bool any_task_started() const { return any_task_started_; }
  [[nodiscard]] bool has_torn_down() const { return has_torn_down_; }
  // Returns the recorded story, with added entries for the beginning and the healing of each of
  // `faults`.
  [[nodiscard]] std::vector<StoryEntry> story_with(const std::vector<Fault>& faults) const;

 private:
  [[nodiscard]] std::string agent_of(const Run& run) const;

  const World* world_ = nullptr;
  std::vector<StoryEntry> entries_;
  std::map<Text, TaskState> last_states_;  // The last state that the policy received for each task.
  bool any_task_started_ = false;
  bool has_torn_down_ = false;
};

}  // namespace meseta::test
