// Scenario is everything a run depends on, as plain data. Equal scenarios with equal seeds give
// equal histories. The first record of a history has the whole scenario, with its traces.
//
// A scenario is valid: reader.hpp has checked all bounds, names and references. The fields are
// described in docs/reference/scenarios.md. This header needs neither protobuf nor YAML.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/time.hpp"
#include "model/scenario/cluster.hpp"
#include "model/scenario/external.hpp"
#include "model/scenario/fault.hpp"
#include "model/scenario/framework.hpp"
#include "model/scenario/network.hpp"
#include "model/scenario/policy.hpp"
#include "model/traces/trace.hpp"
#include "model/workload/slurm_policy.hpp"

namespace meseta {

struct TraceSpec {
  // What a run makes of the recorded jobs.
  enum class Use : std::uint8_t {
    Recorded,
    Shuffled,  // The same jobs, which trade their times of submission.
    Model,     // New jobs, drawn from a model of the recorded ones.
  };

  std::string name;
  std::vector<TraceJob> jobs;  // Ordered by time of submission, then as in the file.
  Use use = Use::Recorded;
  std::optional<std::int64_t> scale_milli;  // Factor of the number of jobs. Without: 1.
  std::optional<Duration> length;           // Of the arrivals of a model. Without: as recorded.
  bool even_model = false;                  // Only in older histories, see WorkloadModel.

  friend bool operator==(const TraceSpec&, const TraceSpec&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("name", self.name);
    v("jobs", self.jobs);
    visit_since(10, v, "use", self.use);
    visit_since(10, v, "scale_milli", self.scale_milli);
    visit_since(10, v, "length", self.length);
    visit_since(13, v, "even_model", self.even_model);
  }
};

// A condition that the run must meet, parsed by model/results/goals.hpp. The place is that in the
// scenario file, or 0:0 for a goal from the command line.
struct GoalSpec {
  std::string expr;
  std::uint32_t line = 0;
  std::uint32_t column = 0;

  friend bool operator==(const GoalSpec&, const GoalSpec&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("expr", self.expr);
    v("line", self.line);
    v("column", self.column);
  }
};

// Something of a real cluster that the scenario does not represent.
struct ImportLoss {
  // Optimistic: the real cluster can have less room than an answer says.
  enum class Errs : std::uint8_t { Either, Optimistic, Pessimistic };

  std::string what;
  std::uint64_t tasks = 0;  // That it concerns, like `agents`.
  std::uint64_t agents = 0;
  Errs errs = Errs::Either;
  // Unless both are empty, it counts only for an answer that places a task with one of these sets
  // of rules, or of one of these roles.
  std::vector<std::string> rules = {};
  std::vector<std::string> roles = {};
  bool of_evictions = false;  // It counts only for an answer that evicts tasks.

  friend bool operator==(const ImportLoss&, const ImportLoss&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("what", self.what);
    v("tasks", self.tasks);
    v("agents", self.agents);
    v("errs", self.errs);
    visit_since(19, v, "rules", self.rules);
    visit_since(19, v, "roles", self.roles);
    visit_since(19, v, "of_evictions", self.of_evictions);
  }
};

struct Scenario {
  enum class Detail : std::uint8_t { Full, Placement };

  std::string name;
  std::uint64_t seed = 1;
  std::optional<Duration> duration;  // Without: until all tasks have ended.
  std::vector<AgentClass> cluster;   // Classes of the file, then those of traces.
  NetworkSpec network;
  CostSpec costs;
  PolicySpec policy;
  std::vector<FrameworkSpec> frameworks;
  std::vector<TraceSpec> traces;
  std::vector<FaultSpec> faults;
  std::vector<GoalSpec> goals;
  std::vector<placement::Rules> rules = {};
  std::vector<placement::Budget> budgets = {};
  std::string imported_from = {};  // `kubernetes`, `slurm`, `mesos`, or empty.
  std::vector<ImportLoss> losses = {};
  std::string currency = {};
  ExternalSpec external = {};  // Not encoded.
  Detail detail = Detail::Full;
  bool allotments = true;  // False only in histories that were recorded without them.
  std::string imported_at = {};
  bool most_allocated = false;
  std::optional<SlurmPolicy> slurm = {};
  std::vector<FreePlaces> free_places = {};  // Not encoded. Empty means that there is no limit.

  friend bool operator==(const Scenario&, const Scenario&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("name", self.name);
    v("seed", self.seed);
    v("duration", self.duration);
    v("cluster", self.cluster);
    v("network", self.network);
    v("costs", self.costs);
    v("policy", self.policy);
    v("frameworks", self.frameworks);
    v("traces", self.traces);
    v("faults", self.faults);
    v("goals", self.goals);
    visit_since(13, v, "rules", self.rules);
    visit_since(13, v, "budgets", self.budgets);
    visit_since(13, v, "imported_from", self.imported_from);
    visit_since(13, v, "losses", self.losses);
    visit_since(13, v, "currency", self.currency);
    visit_since(14, v, "detail", self.detail);
    visit_since(15, v, "allotments", self.allotments);
    visit_since(19, v, "imported_at", self.imported_at);
    visit_since(19, v, "most_allocated", self.most_allocated);
    visit_since(19, v, "slurm", self.slurm);
  }
};

std::uint32_t framework_count(const Scenario& scenario);
// Returns what a goal can name after `for`: the frameworks in their order, and then the services.
std::vector<std::string> goal_subjects(const Scenario& scenario);

// The scenario as a history stores it.
[[nodiscard]] std::string encode_scenario(const Scenario& scenario);
// Empty if the bytes are no scenario of this encoding.
[[nodiscard]] std::optional<Scenario> decode_scenario(std::string_view bytes,
                                                      std::uint32_t encoding);

}  // namespace meseta
