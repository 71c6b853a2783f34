// SimulatedContainers generates the container ids and IP addresses of simulated tasks. A real agent
// adds this information to each status update.
//
// An agent may resend updates of tasks that have ended, so the containers of the last kEndedMax
// ended tasks are remembered.
#pragma once

#include <cstdint>
#include <deque>
#include <string>

#include "api/container.hpp"
#include "api/container_status.hpp"
#include "backends/sim/links.hpp"
#include "engine/base/choices.hpp"
#include "engine/base/lookup.hpp"

namespace meseta::harness {

// Identifies a task on one machine. The id alone is not enough, because a task can run on several
// machines under the same id.
struct PlacedTask {
  Place place;
  TaskId id;

  friend bool operator==(const PlacedTask&, const PlacedTask&) = default;
  struct Hash {
    std::size_t operator()(const PlacedTask& task) const {
      return LookupHash()(task.id) + task.place.value;
    }
  };
};

class SimulatedContainers {
 public:
  static constexpr std::size_t kEndedMax = 50'000;

  struct Container {
    // Status details that contain only the container's id and addresses.
    Ref<StatusDetails> details;
    Text health_failure;  // The message of the latest health check that failed.
    // The task's position in the order in which all tasks ended, from 1. It is 0 if the task has
    // not ended.
    std::uint64_t end = 0;
  };

  explicit SimulatedContainers(const Choices& choices) : choices_(choices) {}

  // Creates the container of a task. The process of a custom executor also counts as a task, and
  // must be passed to begin() before the tasks that it runs.
  void begin(const PlacedTask& key, const TaskInfo& task, const api::Container& wanted,
             std::uint32_t agent);
  void end(const PlacedTask& key, const TaskInfo& task);

  [[nodiscard]] Container* find(const PlacedTask& key) { return tasks_.find(key); }

 private:
  struct ExecutorContainer {
    api::ContainerFacts facts;
    std::size_t users = 0;
  };
  struct Ended {
    PlacedTask key;
    std::uint64_t number;
  };

  [[nodiscard]] api::ContainerFacts make(const api::Container& wanted, std::uint32_t agent);
  [[nodiscard]] std::string new_id();
  [[nodiscard]] std::string new_address();

  Choices choices_;
  Lookup<PlacedTask, Container, PlacedTask::Hash> tasks_;
  Lookup<PlacedTask, ExecutorContainer, PlacedTask::Hash> executors_;
  std::deque<Ended> ended_;
  std::uint64_t ends_ = 0;
  std::uint64_t ids_ = 0;
  std::uint32_t addresses_ = 0;
};

}  // namespace meseta::harness
