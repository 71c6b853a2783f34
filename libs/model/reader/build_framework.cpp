// This file builds the frameworks of a scenario, and the tasks that they run.
#include <algorithm>
#include <set>

#include "engine/base/number_text.hpp"
#include "engine/resources/text_cursor.hpp"
#include "model/reader/build_custom_policy.hpp"
#include "model/reader/builders.hpp"
#include "model/reader/resource_texts.hpp"
#include "text/known_names.hpp"

namespace meseta {

TaskShape build_task(const scenario::Task& from, const Building& building) {
  if (gpus_milli(from.resources()) != 0) {
    building.refuse(from, "resources",
                    "a task cannot request gpus in resources; expected cards: 1, with card_milli: "
                    "500 for half a card");
  }
  if (from.cards() == 0) {
    for (const char* const field : {"card_milli", "models"}) {
      if (!building.places.given(from, field)) continue;
      building.refuse(from, field, std::string(field) + " is given without cards; expected both");
    }
  }
  TaskShape shape{.resources = from.resources(),
                  .cards = from.cards(),
                  .card_milli = from.cards() == 0 ? 0 : from.card_milli(),
                  .gpu_models = {from.models().begin(), from.models().end()},
                  .rules = from.rules()};
  if (from.has_priority()) shape.priority = static_cast<Priority>(from.priority());
  std::sort(shape.gpu_models.begin(), shape.gpu_models.end());
  shape.gpu_models.erase(std::unique(shape.gpu_models.begin(), shape.gpu_models.end()),
                         shape.gpu_models.end());
  return shape;
}

namespace {

constexpr std::uint64_t kFrameworksMax = 100'000;
constexpr Duration kArrivalsMax = days(3650);

Arrivals build_arrivals(const scenario::Batch& batch, const Building& building) {
  const scenario::Arrivals& from = batch.arrivals();
  const int given = int{from.has_at_once()} + int{from.has_every()} + int{from.has_poisson()} +
                    int{from.has_within()};
  if (given != 1 && batch.has_arrivals()) {
    building.refuse(from, {},
                    "arrivals has " + std::to_string(given) +
                        " keys; expected exactly one of at_once, every, poisson, within");
  }
  if (from.has_at_once() && !from.at_once()) {
    building.refuse(from, "at_once",
                    "at_once is 'false'; expected true, or one of every, poisson, within");
  }
  const auto last_by = [&](const char* field, std::int64_t interval) {
    if (batch.tasks() == 0 || interval <= kArrivalsMax.ns / batch.tasks()) return;
    building.refuse(from, field,
                    "the last of " + std::to_string(batch.tasks()) +
                        " tasks would arrive after more than ten years; expected a shorter "
                        "interval between arrivals");
  };
  if (from.has_every()) {
    last_by("every", from.every());
    return {.kind = Arrivals::Kind::Every, .interval = nanoseconds(from.every())};
  }
  if (from.has_poisson()) {
    last_by("poisson", from.poisson());
    return {.kind = Arrivals::Kind::Poisson, .interval = nanoseconds(from.poisson())};
  }
  if (from.has_within()) {
    return {.kind = Arrivals::Kind::Within, .interval = nanoseconds(from.within())};
  }
  return {};
}

bool always_zero(const Distribution& d) {
  const auto nothing = [](const Distribution::Weighted& row) { return row.value == Duration{}; };
  return d.base == Duration{} && d.spread == Duration{} && d.center == Duration{} &&
         std::all_of(d.values.begin(), d.values.end(), nothing);
}

ServiceLoad build_service(const scenario::Service& from, const Building& building) {
  ServiceLoad load{.instances = from.instances(),
                   .task = build_task(from.task(), building),
                   .start = nanoseconds(from.start()),
                   .lifetime = {},
                   .restart_delay = nanoseconds(from.restart_delay()),
                   .fail_per_million = from.fail()};
  if (from.has_lifetime()) {
    load.lifetime = build_distribution(from.lifetime(), building);
    // With a lifetime of zero, tasks could end and be replaced forever without time advancing.
    if (always_zero(*load.lifetime)) {
      building.refuse(from, "lifetime", "lifetime is always 0s; expected a longer lifetime");
    }
  } else if (from.fail() > 0) {
    building.refuse(from, "fail",
                    "fail is given without lifetime; expected both, as tasks fail at the end of "
                    "their lifetime");
  }
  return load;
}

BatchLoad build_batch(const scenario::Batch& from, const Building& building) {
  return {.tasks = from.tasks(),
          .task = build_task(from.task(), building),
          .start = nanoseconds(from.start()),
          .arrivals = build_arrivals(from, building),
          .duration = build_distribution(from.duration(), building),
          .fail_per_million = from.fail(),
          .hang_per_million = from.hang()};
}

TraceLoad::Start build_start(scenario::TracePart::Start start, bool parallel) {
  switch (start) {
    case scenario::TracePart::EASY:
      return TraceLoad::Start::Easy;
    case scenario::TracePart::FCFS:
      return TraceLoad::Start::Fcfs;
    case scenario::TracePart::APART:
      return TraceLoad::Start::Apart;
    default:
      return parallel ? TraceLoad::Start::Easy : TraceLoad::Start::Apart;
  }
}

// Warns if the trace records on which agents its jobs ran, but the framework will ignore that. Only
// the built-in policy with `start: apart` places a task on its recorded agent.
void warn_of_recorded_agents(const scenario::Framework& from, const TraceLoad& load,
                             const TraceSpec& trace, const Building& building) {
  if (load.start == TraceLoad::Start::Apart && from.policy().empty()) return;
  const auto runs = [&](std::uint32_t job) { return !trace.jobs[job].agent.empty(); };
  if (std::none_of(load.jobs.begin(), load.jobs.end(), runs)) return;
  building.findings.warn(building.places.of(from, "trace"),
                         "with a custom policy, `start: easy` or `start: fcfs`, the agents "
                         "recorded in the trace are ignored and the tasks are placed from scratch");
}

void build_load(const scenario::Framework& from, const std::vector<LoadedTrace>& traces,
                const Building& building, FrameworkSpec& spec) {
  const bool staged = !from.stages().empty();
  if (!staged && building.places.given(from, "stages_start")) {
    building.refuse(from, "stages_start", "stages_start is given without stages; expected both");
  }
  const int loads =
      int{from.has_service()} + int{from.has_batch()} + int{from.has_trace()} + int{staged};
  if (loads > 1) {
    building.refuse(from, {},
                    "framework " + quote_input(from.name()) + " has " + std::to_string(loads) +
                        " workloads; expected only one of service, batch, trace, stages");
  } else if (from.has_service()) {
    spec.service = build_service(from.service(), building);
  } else if (from.has_batch()) {
    spec.batch = build_batch(from.batch(), building);
  } else if ((from.has_trace() || staged) && from.count() != 1) {
    building.refuse(from, "count",
                    "count is '" + std::to_string(from.count()) +
                        "'; expected 1 for a framework with " + (staged ? "stages" : "a trace"));
  } else if (staged) {
    spec.trace = build_stages_load(from, traces, building);
    spec.trace->start = build_start(from.stages_start(), false);
  } else if (from.has_trace()) {
    spec.trace = build_trace_load(from.trace(), traces, building);
    if (building.findings.any()) return;
    spec.trace->start = build_start(from.trace().start(), traces[spec.trace->trace].parallel);
    warn_of_recorded_agents(from, *spec.trace, traces[spec.trace->trace].spec, building);
  } else if (from.policy().empty()) {
    building.refuse(
        from, {},
        "framework " + quote_input(from.name()) +
            " has nothing to run; expected one of service, batch, trace, stages, policy");
  }
  if (!building.findings.any()) build_custom_policy(from, building, spec);
}

// Refuses a framework whose tasks never all end. Call this only for a scenario without `duration`,
// whose run ends when its last task ends.
void check_terminates(const FrameworkSpec& spec, const scenario::Framework& from,
                      const std::vector<LoadedTrace>& traces, const Building& building) {
  const char* why = nullptr;
  const char* field = nullptr;
  if (spec.service && spec.service->instances > 0) {
    field = "service", why = "is a service";
  } else if (spec.batch && spec.batch->hang_per_million > 0) {
    field = "batch", why = "has tasks that hang";
  } else if (spec.trace && traces[spec.trace->trace].endless) {
    field = "trace", why = traces[spec.trace->trace].source->end() == scenario::Trace::NEVER
                               ? "has a trace with end: never"
                               : "has a trace in which some tasks have no duration";
  } else if (!spec.service && !spec.batch && !spec.trace) {
    field = "policy", why = "has a custom policy";
  }
  if (why == nullptr) return;
  building.refuse(from, field,
                  "framework " + quote_input(spec.name) + " " + why +
                      ", so the run never ends; expected a duration in the scenario");
}

FrameworkSpec build_framework(const scenario::Scenario& all, const scenario::Framework& from,
                              const std::vector<LoadedTrace>& traces, const Building& building) {
  FrameworkSpec spec;
  spec.name = from.name();
  spec.count = from.count();
  spec.role = from.role();
  spec.user = from.user();
  spec.principal = from.principal();
  spec.failover_timeout = nanoseconds(from.failover_timeout());
  spec.checkpoint = from.checkpoint();
  if (from.has_priority()) spec.priority = static_cast<Priority>(from.priority());
  spec.grace = nanoseconds(from.grace());
  spec.away_max = from.away_max();
  spec.rules = from.rules();
  build_terms(from, building, spec);
  spec.refuse_seconds = nanoseconds(from.refuse_seconds());
  if (from.has_polls_every()) spec.polls_every = nanoseconds(from.polls_every());
  spec.reconciliation_interval = nanoseconds(from.reconciliation_interval());
  if (Duration{} < spec.reconciliation_interval && spec.reconciliation_interval < minutes(5)) {
    building.refuse(from, "reconciliation_interval",
                    "reconciliation_interval is '" +
                        print_duration(from.reconciliation_interval()) +
                        "'; expected 0s, or at least 5m");
  }
  spec.suppress_when_idle = from.suppress_when_idle();
  spec.on_demand = from.offers() == scenario::Framework::ON_DEMAND;
  if (spec.on_demand && !from.policy().empty()) {
    building.refuse(
        from, "offers",
        "offers is 'on_demand', but a custom policy asks for offers itself; expected 'all'");
  }
  spec.tasks_per_accept_max = from.tasks_per_accept_max();
  spec.placement = from.placement() == scenario::Framework::BEST_FIT
                       ? FrameworkSpec::Placement::BestFit
                       : FrameworkSpec::Placement::FirstFit;
  const auto& roles = all.policy().roles();
  if (!roles.empty() && spec.role != "*" &&
      std::find(roles.begin(), roles.end(), spec.role) == roles.end()) {
    building.refuse(from, "role",
                    "role " + quote_input(spec.role) + " is not in policy.roles" +
                        known_names(spec.role, {roles.begin(), roles.end()}, "any"));
  }
  build_load(from, traces, building, spec);
  if (!all.has_duration() && !building.findings.any())
    check_terminates(spec, from, traces, building);
  return spec;
}

std::uint64_t tasks_of(const FrameworkSpec& framework) {
  if (framework.service) return std::uint64_t{framework.count} * framework.service->instances;
  if (framework.batch) return std::uint64_t{framework.count} * framework.batch->tasks;
  return 0;
}

}  // namespace

std::vector<FrameworkSpec> build_frameworks(const scenario::Scenario& from,
                                            const std::vector<LoadedTrace>& traces,
                                            const Building& building) {
  std::vector<FrameworkSpec> frameworks;
  std::set<std::string> names;
  std::uint64_t tasks = 0;
  for (const auto& one : from.frameworks()) {
    FrameworkSpec spec = build_framework(from, one, traces, building);
    tasks += tasks_of(spec);
    for (const scenario::Stage& stage : one.stages()) tasks += stage.tasks();
    if (names.size() + spec.count > kFrameworksMax) {
      building.refuse(one, "count",
                      "the scenario has too many frameworks; expected at most 100000");
    }
    if (tasks > kTasksMax) {
      building.refuse(one, {}, "the scenario has too many tasks; expected at most 100000000");
    }
    for (std::uint32_t i = 0; i < spec.count && !building.findings.any(); ++i) {
      if (names.insert(framework_name(spec, i)).second) continue;
      building.refuse(one, "name",
                      "two frameworks have the name " + quote_input(framework_name(spec, i)) +
                          "; expected unique names");
    }
    if (building.findings.any()) break;
    frameworks.push_back(std::move(spec));
  }
  return frameworks;
}

}  // namespace meseta
