// Scenario holds everything that a run depends on, as plain data. Equal scenarios with equal seeds
// produce equal histories. The first record of a history contains the whole scenario, including its
// traces.
//
// A Scenario is always valid, because reader.hpp has checked all bounds, names and references.
// docs/reference/scenarios.md describes the fields. This header needs neither protobuf nor YAML.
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
  // How a run uses the recorded jobs.
  enum class Use : std::uint8_t {
    Recorded,
    Shuffled,  // The recorded jobs run, but their submission times are shuffled among them.
    Model,     // New jobs are drawn from a statistical model of the recorded jobs.
  };

  std::string name;
  // The recorded jobs, ordered by submission time and then by position in the file.
  std::vector<TraceJob> jobs;
  Use use = Use::Recorded;
  // The factor by which the number of jobs is scaled, in thousandths. If unset, the factor is 1.
  std::optional<std::int64_t> scale_milli;
  // With Use::Model, the length of the period in which jobs arrive. If unset, the recorded length
  // is used.
  std::optional<Duration> length;
  // Selects the model with which older histories were recorded. See WorkloadModel.
  bool even_model = false;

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

// A condition that the run must meet, as text that model/results/goals.hpp parses. `line` and
// `column` give the goal's position in the scenario file, and are 0 for a goal from the command
// line.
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

// A property of the real cluster that the imported scenario does not represent.
struct ImportLoss {
  // The direction in which the loss can make an answer wrong. Optimistic means that the real
  // cluster may have less free capacity than the answer says.
  enum class ErrorDirection : std::uint8_t { Either, Optimistic, Pessimistic };

  std::string what;
  // The number of affected tasks. `agents` is the number of affected agents.
  std::uint64_t tasks = 0;
  std::uint64_t agents = 0;
  ErrorDirection error_direction = ErrorDirection::Either;
  // If `rules` or `roles` is not empty, the loss matters only for answers that place a task with
  // one of these rule sets or in one of these roles.
  std::vector<std::string> rules = {};
  std::vector<std::string> roles = {};
  bool evictions_only = false;  // If true, the loss matters only for answers that evict tasks.

  friend bool operator==(const ImportLoss&, const ImportLoss&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("what", self.what);
    v("tasks", self.tasks);
    v("agents", self.agents);
    v("errs", self.error_direction);
    visit_since(19, v, "rules", self.rules);
    visit_since(19, v, "roles", self.roles);
    visit_since(19, v, "of_evictions", self.evictions_only);
  }
};

struct Scenario {
  enum class Detail : std::uint8_t { Full, Placement };

  std::string name;
  std::uint64_t seed = 1;
  // The length of the run. If unset, the run lasts until all tasks have ended.
  std::optional<Duration> duration;
  // The agent classes from the scenario file, followed by the classes that come from traces.
  std::vector<AgentClass> cluster;
  NetworkSpec network;
  CostSpec costs;
  PolicySpec policy;
  std::vector<FrameworkSpec> frameworks;
  std::vector<TraceSpec> traces;
  std::vector<FaultSpec> faults;
  std::vector<GoalSpec> goals;
  std::vector<placement::Rules> rules = {};
  std::vector<placement::Budget> budgets = {};
  // The system from which the scenario was imported: `kubernetes`, `slurm` or `mesos`. Empty if the
  // scenario was not imported.
  std::string imported_from = {};
  std::vector<ImportLoss> losses = {};
  std::string currency = {};
  // The settings for external frameworks, which are not stored in histories.
  ExternalSpec external = {};
  Detail detail = Detail::Full;
  // Whether the master may allot resources to whole jobs with `detail: placement`. It is false only
  // in older histories that were recorded without allotments.
  bool allotments = true;
  std::string imported_at = {};
  bool most_allocated = false;
  std::optional<SlurmPolicy> slurm = {};
  // The domains that can take new agents. If empty, there is no limit. This field is not stored in
  // histories.
  std::vector<FreePlaces> free_places = {};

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
// Returns the names that a goal can use after `for`: the frameworks in their order, followed by the
// services.
std::vector<std::string> goal_subjects(const Scenario& scenario);

// Serializes the scenario in the format in which a history stores it.
[[nodiscard]] std::string encode_scenario(const Scenario& scenario);
// Deserializes the result of encode_scenario(). `encoding` is the history's encoding version, which
// applies if the bytes carry no version of their own. Returns nullopt if the bytes are not a valid
// scenario.
[[nodiscard]] std::optional<Scenario> decode_scenario(std::string_view bytes,
                                                      std::uint32_t encoding);

}  // namespace meseta
