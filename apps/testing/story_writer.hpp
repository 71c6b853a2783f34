// StoryWriter is the observer that writes the story of a test: the faults, what the policy asks for
// and is told, and what really happens to its tasks.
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

  // Must be called before the first event. The world must outlive all later calls.
  void watch(const World& world) { world_ = &world; }

  void add(std::string text, const Text& task = {});
  // Adds an update that the policy receives, unless it only repeats the task's last state.
  void add_update(const StatusUpdate& status);

  void launched(const Run& run, Time now) override;
  void gone(const Run& run, Time now) override;
  [[nodiscard]] EventFilter watched() const override;
  void handled(const Handled& what, std::span<const Want> wants, Time now) override;

  // Returns true if an agent has accepted a task and has not failed to launch it.
  [[nodiscard]] bool any_task_started() const { return any_task_started_; }
  [[nodiscard]] bool has_torn_down() const { return has_torn_down_; }
  // Returns the story, with the beginning and the end of each of these faults.
  [[nodiscard]] std::vector<StoryEntry> story_with(const std::vector<Fault>& faults) const;

 private:
  [[nodiscard]] std::string agent_of(const Run& run) const;

  const World* world_ = nullptr;
  std::vector<StoryEntry> entries_;
  std::map<Text, TaskState> last_states_;  // By task, as the policy was told.
  bool any_task_started_ = false;
  bool has_torn_down_ = false;
};

}  // namespace meseta::test
