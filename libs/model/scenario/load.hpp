// load.hpp has the workloads of frameworks: a service, a batch, or jobs of a trace.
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
  std::string resources;                  // `cpus:0.1;mem:256`, without gpus, see `cards`.
  std::uint32_t cards = 0;                // Number of different GPU cards.
  std::uint32_t card_milli = 0;           // Thousandths of each card. 0 without cards.
  std::vector<std::string> gpu_models;    // Models that the task can use, sorted. Empty: any.
  std::optional<Priority> priority = {};  // Without: that of the framework.
  std::string rules = {};  // A name in Scenario::rules. Empty: that of the framework.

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

// Keeps `instances` tasks running. A task that ends is submitted again after `restart_delay`.
struct ServiceLoad {
  std::uint32_t instances = 0;
  TaskShape task;
  Duration start;                        // Counted from the start of the run.
  std::optional<Distribution> lifetime;  // Without: tasks do not end by themselves.
  Duration restart_delay;
  std::uint32_t fail_per_million = 0;  // Probability that a task fails at the end of its lifetime.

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

// Submits `tasks` tasks that end. A lost task is submitted again.
struct BatchLoad {
  std::uint32_t tasks = 0;
  TaskShape task;
  Duration start;  // Counted from the start of the run.
  Arrivals arrivals;
  Distribution duration;
  std::uint32_t fail_per_million = 0;  // Probability that a task fails instead of finishing.
  std::uint32_t hang_per_million = 0;  // Probability that a task never ends.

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

// Submits jobs of a trace at their recorded times.
struct TraceLoad {
  // How the tasks of a job start.
  enum class Start : std::uint8_t {
    Apart,  // Each as soon as it finds room.
    Fcfs,   // All together, and no job before an earlier one.
    Easy,   // All together. A job can pass the first one if that does not delay it.
  };

  std::uint32_t trace = 0;          // Index in Scenario::traces.
  std::vector<std::uint32_t> jobs;  // Indices of its jobs, increasing.
  Start start = Start::Apart;
  std::vector<Distribution> durations = {};  // Of the tasks of each job, if the jobs are stages.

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
