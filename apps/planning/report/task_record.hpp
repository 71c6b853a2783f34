// TaskRecord is the life of one task, with times since the start of the run.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>

#include "engine/base/text.hpp"
#include "engine/base/time.hpp"
#include "engine/event/preemption.hpp"
#include "model/results/usage.hpp"
#include "planning/report/cpu_slots.hpp"

namespace meseta::planning {

struct TaskRecord {
  static constexpr std::uint32_t kNoAgent = UINT32_MAX;

  enum class State : std::uint8_t {
    Pending,   // Not launched.
    Starting,  // Launched, and not started.
    Running,
    Finished,
    Failed,
    Killed,
    Lost,       // With its agent, or on the way there.
    Error,      // The master refused it.
    Withdrawn,  // By its framework, before a launch.
    Preempted,
  };
  static constexpr std::array<std::string_view, 10> kStateNames{
      "pending", "starting", "running", "finished",  "failed",
      "killed",  "lost",     "error",   "withdrawn", "preempted"};

  Text name;
  Text role;                 // Empty: that of its framework.
  Usage::Amounts amounts{};  // 0 if they are not known.
  std::uint32_t framework = 0;
  std::uint32_t agent = kNoAgent;
  std::uint32_t lane = 0;  // No other task on the agent has it at the same time.
  State state = State::Pending;
  Duration submitted;
  std::optional<Duration> started;
  Duration ended;  // Or the end of the run.
  CpuSpans cpus;
  Ref<PreemptionCause> preemption;        // Null unless it was preempted.
  std::optional<std::uint32_t> job = {};  // Its position in the framework's log of jobs.
  std::optional<Duration> estimate = {};  // The running time that its user asked for.

  [[nodiscard]] std::string_view cause_name() const {
    return preemption->loan ? "loan" : "priority";
  }
  [[nodiscard]] std::string_view state_name() const {
    return kStateNames.at(static_cast<std::size_t>(state));
  }
};

}  // namespace meseta::planning
