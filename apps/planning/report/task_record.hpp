// TaskRecord describes the lifetime of one task. All times are measured from the start of the run.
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
    Pending,   // The framework has not launched the task yet.
    Starting,  // The task was launched, but is not running yet.
    Running,
    Finished,
    Failed,
    Killed,
    Lost,       // The task was lost with its agent, or before it reached the agent.
    Error,      // The master rejected the task.
    Withdrawn,  // The framework withdrew the task before launching it.
    Preempted,
  };
  static constexpr std::array<std::string_view, 10> kStateNames{
      "pending", "starting", "running", "finished",  "failed",
      "killed",  "lost",     "error",   "withdrawn", "preempted"};

  Text name;
  Text role;  // The task's role. If it is empty, the task has the role of its framework.
  Usage::Amounts amounts{};  // The task's resources, or zeros if they are unknown.
  std::uint32_t framework = 0;
  std::uint32_t agent = kNoAgent;
  // The task's row within its agent in the Perfetto trace. No two tasks on an agent use the same
  // row at the same time.
  std::uint32_t lane = 0;
  State state = State::Pending;
  Duration submitted;
  std::optional<Duration> started;
  // The time at which the task ended, or the end of the run if the task had not ended by then.
  Duration ended;
  CpuSpans cpus;
  // The reason why the task was preempted, or null if it was not preempted.
  Ref<PreemptionCause> preemption;
  // The index of the task's job in the framework's job log, if the framework replays parallel jobs.
  std::optional<std::uint32_t> job = {};
  // The running time that the job's user requested, if the job log has one.
  std::optional<Duration> estimate = {};

  [[nodiscard]] std::string_view cause_name() const {
    return preemption->loan ? "loan" : "priority";
  }
  [[nodiscard]] std::string_view state_name() const {
    return kStateNames.at(static_cast<std::size_t>(state));
  }
};

}  // namespace meseta::planning
