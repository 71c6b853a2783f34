#include "planning/questions/load_growth.hpp"

#include <algorithm>
#include <set>

#include "engine/base/int128.hpp"
#include "engine/base/try.hpp"
#include "model/traces/job_links.hpp"
#include "model/traces/scaling.hpp"
#include "text/readable.hpp"

namespace meseta::planning {

namespace {

constexpr std::uint64_t kGrownPartMax = 10'000'000;

class LoadGrower {
 public:
  LoadGrower(Scenario& scenario, std::uint64_t per_million)
      : scenario_(scenario), factor_(kOne + per_million), every_agent_(scenario) {}

  Result<std::vector<LoadPart>> run() {
    for (FrameworkSpec& framework : scenario_.frameworks) {
      if (framework.count == 0) continue;
      if (framework.runs_services()) {
        TRY(grow_services(framework.changes));
      } else if (framework.service) {
        grow_service(framework);
      } else if (framework.batch) {
        grow_batch(framework);
      } else if (framework.trace) {
        TRY(grow_trace(framework));
      } else {
        parts_.push_back({.name = framework.name});
      }
    }
    for (const LoadPart& part : parts_) {
      if (part.after <= std::max(part.before, kGrownPartMax)) continue;
      return refuse("--growth: " + part.name + " would have " + counted(part.after, part.unit) +
                    "; expected at most " + counted(kGrownPartMax, part.unit));
    }
    return std::move(parts_);
  }

 private:
  static constexpr std::uint64_t kOne = 1'000'000;

  [[nodiscard]] std::uint64_t grown(std::uint64_t count) const {
    return static_cast<std::uint64_t>((Int128{count} * factor_ + kOne - 1) / kOne);
  }

  // Increases `count` and records the change in `parts_`. `copies` is the number of identical
  // frameworks that each have `count` units of work.
  void grow(std::uint32_t& count, const std::string& name, const char* unit, std::uint64_t copies) {
    parts_.push_back({name, unit, count * copies, grown(count) * copies});
    count = static_cast<std::uint32_t>(grown(count));
  }

  void grow_service(FrameworkSpec& framework) {
    ServiceLoad& service = *framework.service;
    if (service.instances == 0 || every_agent_.apply_to(framework, service.task.rules)) return;
    grow(service.instances, framework.name, "instance", framework.count);
  }

  void grow_batch(FrameworkSpec& framework) {
    BatchLoad& batch = *framework.batch;
    const std::uint32_t before = batch.tasks;
    grow(batch.tasks, framework.name, "task", framework.count);
    if (before == 0 || batch.arrivals.kind == Arrivals::Kind::Within) return;
    Duration& interval = batch.arrivals.interval;
    interval.ns = static_cast<std::int64_t>(Int128{interval.ns} * before / batch.tasks);
  }

  Result<void> grow_services(std::vector<services::Change>& changes) {
    for (services::Change& change : changes) {
      std::uint64_t total = 0;
      for (services::ServiceSpec& service : change.stack.services) {
        if (service.terms.everywhere) continue;
        grow(service.terms.instances, service.name, "instance", 1);
        total += service.terms.instances;
        if (&change != changes.data()) parts_.pop_back();
      }
      for (services::Change::Subject& subject : change.subjects) {
        subject.instances = static_cast<std::uint32_t>(grown(subject.instances));
        total += subject.instances;
      }
      if (total <= services::kInstancesMax) continue;
      return refuse("--growth: the services would have " + counted(total, "instance") +
                    "; expected at most " + counted(services::kInstancesMax, "instance"));
    }
    return {};
  }

  Result<void> grow_trace(const FrameworkSpec& framework) {
    const TraceLoad& load = *framework.trace;
    TraceSpec& trace = scenario_.traces[load.trace];
    if (!load.durations.empty()) {
      for (TraceJob& stage : trace.jobs)
        grow(stage.tasks, framework.name + "/" + stage.name, "task", framework.count);
      return {};
    }
    for (const std::uint32_t job : load.jobs) {
      if (factor_ == kOne || !every_agent_.apply_to(framework, trace.jobs[job].rules)) continue;
      return refuse("--growth: a trace is scaled as a whole, but its task " + trace.jobs[job].name +
                    " runs on every agent; add --skip-goals to pack the recorded tasks");
    }
    // Several frameworks can share a trace, which must be scaled only once.
    if (!scaled_.insert(load.trace).second || trace.jobs.empty()) return {};
    const std::int64_t before = trace.scale_milli.value_or(1000);
    const auto after = static_cast<std::int64_t>(grown(static_cast<std::uint64_t>(before)));
    if (after != before) trace.scale_milli = after;
    const bool linked = trace.use != TraceSpec::Use::Model && has_links(trace.jobs);
    const std::size_t units = linked ? workflows_of(trace.jobs).size() : trace.jobs.size();
    parts_.push_back({trace.name.empty() ? "the trace" : "trace " + trace.name,
                      linked ? "workflow" : "job", scaled_count(units, before),
                      scaled_count(units, after)});
    return {};
  }

  Scenario& scenario_;
  std::uint64_t factor_;  // The new size in millionths of the old one.
  EveryAgentRules every_agent_;
  std::set<std::uint32_t> scaled_;  // The indices of the traces that have grown.
  std::vector<LoadPart> parts_;
};

}  // namespace

EveryAgentRules::EveryAgentRules(const Scenario& scenario) {
  for (const placement::Rules& rules : scenario.rules) {
    if (rules.every_agent) names_.insert(rules.name);
  }
}

Result<std::vector<LoadPart>> grow_load(Scenario& scenario, std::uint64_t per_million) {
  return LoadGrower(scenario, per_million).run();
}

}  // namespace meseta::planning
