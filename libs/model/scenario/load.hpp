// load.hpp defines the workloads that a scenario can give a framework: a service, a batch, or the
// jobs of a trace.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/base/time.hpp"
#include "engine/event/fields.hpp"
#include "engine/resources/priority.hpp"
#include "model/workload/arrivals.hpp"
#include "model/workload/distribution.hpp"

namespace meseta {

struct TaskShape {
  // The task's resources, such as `cpus:0.1;mem:256`. GPUs are given by `cards` instead.
  std::string resources;
  std::uint32_t cards = 0;  // The number of distinct GPU cards that the task needs.
  // The part of each card that the task needs, in thousandths. It is 0 if `cards` is 0.
  std::uint32_t card_milli = 0;
  // The GPU models that the task can use, sorted. If empty, any model is accepted.
  std::vector<std::string> gpu_models;
  std::optional<Priority> priority = {};  // If unset, the framework's priority applies.
  // The name of the task's placement rules in Scenario::rules. If empty, the framework's rules
  // apply.
  std::string rules = {};

  friend bool operator==(const TaskShape&, const TaskShape&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("resources", self.resources);
    v("cards", self.cards);
    v("card_milli", self.card_milli);
    v("gpu_models", self.gpu_models);
    visit_since(11, v, "priority", self.priority);
    visit_since(13, v, "rules", self.rules);
  }
};

// ServiceLoad is a workload that keeps `instances` tasks running. A task that ends is submitted
// again after `restart_delay`.
struct ServiceLoad {
  std::uint32_t instances = 0;
  TaskShape task;
  Duration start;  // The time at which the service starts, measured from the start of the run.
  // How long each task runs. If unset, tasks never end by themselves.
  std::optional<Distribution> lifetime;
  Duration restart_delay;
  // The probability, in millionths, that a task fails at the end of its lifetime.
  std::uint32_t fail_per_million = 0;

  friend bool operator==(const ServiceLoad&, const ServiceLoad&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("instances", self.instances);
    v("task", self.task);
    v("start", self.start);
    v("lifetime", self.lifetime);
    v("restart_delay", self.restart_delay);
    v("fail_per_million", self.fail_per_million);
  }
};

// BatchLoad is a workload that submits `tasks` tasks, each of which runs to completion. A lost task
// is submitted again.
struct BatchLoad {
  std::uint32_t tasks = 0;
  TaskShape task;
  Duration start;  // The time at which the batch starts, measured from the start of the run.
  Arrivals arrivals;
  Distribution duration;
  // The probability, in millionths, that a task fails instead of finishing.
  std::uint32_t fail_per_million = 0;
  std::uint32_t hang_per_million = 0;  // The probability, in millionths, that a task never ends.

  friend bool operator==(const BatchLoad&, const BatchLoad&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("tasks", self.tasks);
    v("task", self.task);
    v("start", self.start);
    v("arrivals", self.arrivals);
    v("duration", self.duration);
    v("fail_per_million", self.fail_per_million);
    v("hang_per_million", self.hang_per_million);
  }
};

// TraceLoad is a workload that submits jobs from a trace at their recorded times.
struct TraceLoad {
  // How the tasks of a job start.
  enum class Start : std::uint8_t {
    Apart,  // Each task starts on its own as soon as it fits.
    // First come, first served: all tasks of a job start together, and no job starts before an
    // earlier job.
    Fcfs,
    // EASY backfilling: all tasks of a job start together, and a job may start before the first
    // waiting job if that does not delay the first job.
    Easy,
  };

  std::uint32_t trace = 0;  // The index of the trace in Scenario::traces.
  // The indices of the trace's jobs that this workload submits, in increasing order.
  std::vector<std::uint32_t> jobs;
  Start start = Start::Apart;
  // If the jobs are stages, the distribution of task durations for each job. Otherwise empty.
  std::vector<Distribution> durations = {};

  friend bool operator==(const TraceLoad&, const TraceLoad&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("trace", self.trace);
    v("jobs", self.jobs);
    visit_since(10, v, "start", self.start);
    visit_since(13, v, "durations", self.durations);
  }
};

}  // namespace meseta
