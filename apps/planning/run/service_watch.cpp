#include "planning/run/service_watch.hpp"

#include <algorithm>

#include "engine/base/int128.hpp"
#include "model/results/outages.hpp"
#include "model/workload/task_script.hpp"
#include "services/status.hpp"

namespace meseta::planning {

ServiceWatch::ServiceWatch(const Scenario& scenario, const Census& census, Time start)
    : census_(census), framework_(framework_count(scenario) - 1) {
  using Kind = services::Change::Kind;
  for (const services::Change& change : scenario.frameworks.back().changes) {
    for (const services::ServiceSpec& spec : change.stack.services) {
      // An instance that goes with its agent is no outage of `instances: all`.
      const std::uint32_t wanted = spec.terms.everywhere ? 0 : spec.terms.instances;
      if (!spec.terms.job) steps_[spec.name] = {{.at = start, .wanted = wanted}};
    }
    for (const services::Change::Subject& subject : change.subjects) {
      const bool scales = change.kind == Kind::Scale || change.kind == Kind::Down;
      if (!scales || !steps_.contains(subject.name)) continue;
      steps_[subject.name].push_back({.at = start + change.at, .wanted = subject.instances});
    }
  }
}

// Null for a task that serves no client.
std::vector<ServiceWatch::Step>* ServiceWatch::steps_of(const Run& run) {
  const std::uint32_t* const framework = census_.find(run.framework);
  if (!run.starts || framework == nullptr || *framework != framework_) return nullptr;
  if (services::instance_of(run.task.name) != run.task.name) return nullptr;
  const auto script = decode_task_script(run.task.payload);
  if (script && script->outcome == TaskScript::Outcome::Unhealthy) return nullptr;
  const auto found = steps_.find(services::service_of(run.task.name));
  return found == steps_.end() ? nullptr : &found->second;
}

void ServiceWatch::launched(const Run& run, Time) {
  if (auto* const steps = steps_of(run)) steps->push_back({.at = run.started, .running = 1});
}

void ServiceWatch::gone(const Run& run, Time now) {
  if (auto* const steps = steps_of(run)) {
    steps->push_back({.at = std::max(now, run.started), .running = -1});
  }
}

ServiceWatch::Course ServiceWatch::follow(std::vector<Step> steps, Time end) {
  std::erase_if(steps, [&](const Step& step) { return step.at > end; });
  std::stable_sort(steps.begin(), steps.end(),
                   [](const Step& a, const Step& b) { return a.at < b.at; });
  steps.push_back({.at = end});
  Course course;
  ServiceSummary& summary = course.summary;
  std::int64_t wanted = 0;
  std::int64_t running = 0;
  std::optional<std::int64_t> fewest;
  Time last = steps.front().at;
  Time complete_at = last;
  for (const Step& step : steps) {
    if (running < wanted) {
      course.missing += Int128{(step.at - last).ns} * (wanted - running);
      summary.outage.recovery = std::max(summary.outage.recovery, step.at - complete_at);
    } else {
      complete_at = step.at;
    }
    last = step.at;
    running += step.running;
    if (step.wanted >= 0) wanted = step.wanted;
    if (fewest || running >= wanted) fewest = std::min(fewest.value_or(running), running);
    summary.most = std::max(summary.most, static_cast<std::uint64_t>(running));
    summary.outage.instances = std::max<std::uint64_t>(summary.outage.instances, wanted);
  }
  constexpr Int128 kMilli = 1'000'000;
  summary.wanted = static_cast<std::uint64_t>(wanted);
  summary.running = static_cast<std::uint64_t>(running);
  summary.fewest = static_cast<std::uint64_t>(fewest.value_or(0));
  summary.outage.seconds_milli = static_cast<std::int64_t>((course.missing + kMilli / 2) / kMilli);
  summary.outage.longest = summary.outage.recovery;  // Instances have no identity here.
  return course;
}

std::vector<ServiceSummary> ServiceWatch::summaries(const services::State* state, Time end) const {
  std::vector<ServiceSummary> all;
  for (auto [name, steps] : steps_) {
    const services::Service* const service = state == nullptr ? nullptr : state->find(name);
    if (service != nullptr && service->terms.everywhere)
      steps.front().wanted = service->terms.instances;
    ServiceSummary& summary = all.emplace_back(follow(std::move(steps), end).summary);
    summary.name = name;
    summary.state = "down";
    if (service == nullptr) continue;
    const services::ServiceStatus status = services::status_of(*state, *service);
    summary.state = status.state;
    summary.version = status.version;
    summary.detail = status.detail;
  }
  return all;
}

Outage ServiceWatch::outage(Time end) const {
  Outage sum;
  for (const auto& [name, steps] : steps_) sum = sum + follow(steps, end).summary.outage;
  return sum;
}

Int128 ServiceWatch::missing(Time end) const {
  Int128 sum = 0;
  for (const auto& [name, steps] : steps_) sum += follow(steps, end).missing;
  return sum;
}

}  // namespace meseta::planning
