#include "planning/run/service_watch.hpp"

#include <algorithm>

#include "model/workload/task_script.hpp"
#include "services/status.hpp"

namespace meseta::planning {

ServiceWatch::ServiceWatch(const Scenario& scenario, const Census& census, Time start)
    : census_(census), framework_(framework_count(scenario) - 1), start_(start) {
  using ChangeKind = services::Change::Kind;
  for (const services::Change& change : scenario.frameworks.back().changes) {
    for (const services::ServiceSpec& spec : change.stack.services) {
      // A service with `instances: all` has no fixed number of instances, so losing an instance
      // together with its agent is not an outage.
      const std::uint32_t wanted = spec.terms.everywhere ? 0 : spec.terms.instances;
      if (spec.terms.everywhere) everywhere_.insert(spec.name);
      if (!spec.terms.job) (headcounts_[spec.name] = {}).set_wanted(start, wanted);
    }
    for (const services::Change::Subject& subject : change.subjects) {
      const bool scales = change.kind == ChangeKind::Scale || change.kind == ChangeKind::Down;
      if (!scales || !headcounts_.contains(subject.name)) continue;
      headcounts_[subject.name].set_wanted(start + change.at, subject.instances);
    }
  }
}

// Returns the instance counter of the task's service. Returns null for a task that does not serve
// clients, such as a sidecar, an unhealthy instance or a task of another framework.
Headcount* ServiceWatch::headcount_of(const Run& run) {
  const std::uint32_t* const framework = census_.find(run.framework);
  if (!run.starts || framework == nullptr || *framework != framework_) return nullptr;
  if (services::instance_of(run.task.name) != run.task.name) return nullptr;
  const auto script = decode_task_script(run.task.payload);
  if (script && script->outcome == TaskScript::Outcome::Unhealthy) return nullptr;
  const auto found = headcounts_.find(services::service_of(run.task.name));
  return found == headcounts_.end() ? nullptr : &found->second;
}

void ServiceWatch::launched(const Run& run, Time) {
  if (Headcount* const headcount = headcount_of(run)) headcount->up(run.started);
}

void ServiceWatch::gone(const Run& run, Time now) {
  if (Headcount* const headcount = headcount_of(run)) headcount->down(std::max(now, run.started));
}

Headcount::Figures ServiceWatch::timeline_of(const std::string& name, const services::State* state,
                                             Time end) const {
  Headcount headcount = headcounts_.at(name);
  const services::Service* const service = state == nullptr ? nullptr : state->find(name);
  if (service != nullptr && service->terms.everywhere)
    headcount.set_wanted(start_, service->terms.instances);
  Headcount::Figures course = headcount.figures_until(end);
  course.outage.wanted_unknown = everywhere_.contains(name);
  return course;
}

std::vector<ServiceSummary> ServiceWatch::summaries(const services::State* state, Time end) const {
  std::vector<ServiceSummary> all;
  for (const auto& [name, headcount] : headcounts_) {
    const Headcount::Figures course = timeline_of(name, state, end);
    ServiceSummary& summary = all.emplace_back(ServiceSummary{.name = name,
                                                              .state = "down",
                                                              .wanted = course.wanted,
                                                              .running = course.running,
                                                              .fewest = course.fewest,
                                                              .most = course.most,
                                                              .outage = course.outage});
    const services::Service* const service = state == nullptr ? nullptr : state->find(name);
    if (service == nullptr) continue;
    const services::ServiceStatus status = services::status_of(*state, *service);
    summary.state = status.state;
    summary.version = status.version;
    summary.detail = status.detail;
  }
  return all;
}

Outage ServiceWatch::outage_of(const std::string& name, Time end) const {
  return timeline_of(name, nullptr, end).outage;
}

Outage ServiceWatch::outage(Time end) const {
  Outage sum;
  for (const auto& [name, headcount] : headcounts_) sum = sum + outage_of(name, end);
  return sum;
}

}  // namespace meseta::planning
