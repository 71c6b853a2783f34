#include "planning/questions/launch_terms.hpp"

#include "services/instance.hpp"
#include "services/offers/service_rules.hpp"
#include "services/report/placement_settings.hpp"
#include "services/state.hpp"

namespace meseta::planning {

// A task's name is the name of its job, followed by suffixes for the task number and the attempt.
// The suffixes are removed one by one until the name of a job remains.
const TraceJob* LaunchTerms::job_of(const FrameworkSpec& framework, std::string_view task) {
  const auto [found, added] = jobs_.try_emplace(&framework);
  auto& jobs = found->second;
  for (std::size_t i = 0; added && i < framework.trace->jobs.size(); ++i) {
    const TraceJob& job =
        state_.scenario.traces[framework.trace->trace].jobs[framework.trace->jobs[i]];
    if (job.cards > 0 || !state_.scenario.rules.empty()) jobs.emplace(job.name, &job);
  }
  for (std::size_t end = task.size(); !jobs.empty() && end != std::string_view::npos;
       end = task.find_last_of(".#~+")) {
    task = task.substr(0, end);
    if (const auto job = jobs.find(task); job != jobs.end()) return job->second;
  }
  return nullptr;
}

std::uint32_t LaunchTerms::kind_of_instance(const FrameworkSpec& framework, const Text& task,
                                            std::uint32_t agent) {
  const std::string name = services::service_of(task);
  const services::ServiceSpec* spec = nullptr;
  for (const services::Change& change : framework.changes) {
    for (const services::ServiceSpec& one : change.stack.services) {
      if (one.name == name && (spec == nullptr || change.at <= state_.at)) spec = &one;
    }
  }
  if (spec == nullptr) return 0;
  services::Service service;
  service.target.task = spec->task;
  service.terms = spec->terms;
  const bool bound = services::placement_terms_of(service)->is_bound && !spec->terms.everywhere;
  const auto [known, added] = services_.try_emplace({name, bound ? agent : kNowhere});
  if (!added) return known->second;
  placement::Rules rules = services::rules_of(name, spec->task);
  rules.every_agent = spec->terms.everywhere;
  for (const services::Port& port : spec->task.ports) {
    if (port.host != 0) rules.host_ports.push_back({.number = port.host});
  }
  if (bound) {
    const placement::Condition there{"hostname", placement::Condition::Kind::Equals, false,
                                     state_.agents[agent].name};
    rules.volumes.push_back({.any_of = {{there}}});
  }
  return known->second = state_.add_kind(std::move(rules));
}

void LaunchTerms::complete(ClusterState::Shape& shape, const FrameworkSpec& framework,
                           const Text& task, std::uint32_t agent) {
  const auto set = [&](std::string_view rules, const std::vector<std::string>& models) {
    shape.kind = kinds_.kind(framework, rules);
    if (shape.needs.cards > 0) shape.models = models;
  };
  if (framework.service) {
    set(framework.service->task.rules, framework.service->task.gpu_models);
  } else if (framework.batch) {
    set(framework.batch->task.rules, framework.batch->task.gpu_models);
  } else if (const TraceJob* const job =
                 framework.trace ? job_of(framework, task.view()) : nullptr) {
    set(job->rules, job->models);
  } else {
    set({}, {state_.scenario.cluster[state_.agents[agent].of_class].gpu_model});
  }
  if (framework.runs_services()) shape.kind = kind_of_instance(framework, task, agent);
}

}  // namespace meseta::planning
