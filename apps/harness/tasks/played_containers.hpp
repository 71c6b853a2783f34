// PlayedContainers are the containers that played tasks would have: their ids and addresses, which
// a real agent adds to each status update.
//
// An agent repeats updates of tasks that have ended, so the latest of
// these are remembered.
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

// A task can run on several machines under one id.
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

class PlayedContainers {
 public:
  static constexpr std::size_t kEndedMax = 50'000;

  struct Known {
    Ref<StatusDetails> details;  // With nothing but the container.
    Text health_failure;         // Of the latest health check that has failed.
    std::uint64_t end = 0;       // Counts the ends of all tasks. 0: it has not ended.
  };

  explicit PlayedContainers(const Choices& choices) : choices_(choices) {}

  // The process of a custom executor counts as a task, and comes before those that it runs.
  void begin(const PlacedTask& key, const TaskInfo& task, const api::Container& wanted,
             std::uint32_t agent);
  void end(const PlacedTask& key, const TaskInfo& task);

  [[nodiscard]] Known* find(const PlacedTask& key) { return tasks_.find(key); }

 private:
  struct OfExecutor {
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
  Lookup<PlacedTask, Known, PlacedTask::Hash> tasks_;
  Lookup<PlacedTask, OfExecutor, PlacedTask::Hash> executors_;
  std::deque<Ended> ended_;
  std::uint64_t ends_ = 0;
  std::uint64_t ids_ = 0;
  std::uint32_t addresses_ = 0;
};

}  // namespace meseta::harness
