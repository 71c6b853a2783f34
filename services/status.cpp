#include "services/status.hpp"

#include <algorithm>

#include "services/job_runs.hpp"
#include "services/rollout.hpp"

namespace meseta::services {

namespace {

const char* instance_state(const Service& service, const Instance& instance) {
  if (instance.phase == Instance::Phase::Lost) return "unreachable";
  if (instance.phase == Instance::Phase::Stopping) return "stopping";
  if (instance.draining) return "draining";
  if (instance.healthy) return service.terms.job ? "running" : "healthy";
  return instance.proven ? "unhealthy" : "starting";
}

const char* job_state(const Service& job) {
  if (job.stage == Service::Stage::Rolling) return job.instances.empty() ? "waiting" : "running";
  if (job.stage == Service::Stage::Stopped) return "failed";
  return job.terms.schedule.empty() ? "finished" : "scheduled";
}

const char* service_state(const Service& service) {
  if (service.stage == Service::Stage::Stopped) return service.stable ? "paused" : "failing";
  if (service.stage == Service::Stage::Done) return is_complete(service) ? "ready" : "adjusting";
  if (!service.stable) return "starting";
  return service.target.number <= service.stable->number ? "reverting" : "updating";
}

const char* state_word(const State& state, const Service& service) {
  if (service.removed) return "stopping";
  const bool waits = service.terms.job || state.awaited_by(service) != nullptr;
  if (service.stage == Service::Stage::Waiting && waits) return "waiting";
  return service.terms.job ? job_state(service) : service_state(service);
}

std::string lack_of_room(const Service& service) {
  if (service.obstacle.empty()) return "";
  const bool replaces = service.stable && service.stage == Service::Stage::Rolling &&
                        service.terms.update.unavailable == 0;
  return "no room: " + service.obstacle +
         (replaces ? "; update.unavailable lets old instances stop first" : "");
}

std::string detail_of(const State& state, const Service& service) {
  if (service.removed) return "";
  const Service* const awaited = state.awaited_by(service);
  if (service.stage == Service::Stage::Waiting && awaited != nullptr) {
    return "depends on " + awaited->name;
  }
  if (service.undone != 0) {
    return "version " + std::to_string(service.undone) + " was rolled back: " + service.failure;
  }
  if (service.stage == Service::Stage::Stopped) return service.failure;
  if (std::string room = lack_of_room(service); !room.empty()) return room;
  if (service.terms.job || !is_complete(service)) {
    if (!service.failure.empty()) return "latest failure: " + service.failure;
  }
  if (service.terms.job || service.stage != Service::Stage::Rolling || !service.stable) return "";
  const auto replaced =
      std::count_if(service.instances.begin(), service.instances.end(),
                    [&](const Instance& one) { return is_acceptable(service, one) && one.proven; });
  return std::to_string(replaced) + " of " + std::to_string(service.terms.instances) + " replaced";
}

// It waits for a service that only a user can repair.
bool is_blocked(const State& state, const Service& service) {
  const Service* awaited = &service;
  while (awaited != nullptr && awaited->stage == Service::Stage::Waiting) {
    awaited = state.awaited_by(*awaited);
  }
  return awaited != nullptr && awaited != &service && awaited->stage == Service::Stage::Stopped;
}

}  // namespace

bool is_settled(const State& state, const Service& service) {
  if (service.removed) return false;
  if (service.stage == Service::Stage::Waiting) {
    return is_blocked(state, service) && (!service.stable || is_complete(service));
  }
  if (service.terms.job) {
    return launchable_runs(service) == 0 &&
           std::all_of(service.instances.begin(), service.instances.end(),
                       [](const Instance& run) { return run.phase == Instance::Phase::Running; });
  }
  return service.stage != Service::Stage::Rolling && is_complete(service);
}

ServiceStatus status_of(const State& state, const Service& service) {
  ServiceStatus status{.name = service.name,
                       .job = service.terms.job,
                       .state = state_word(state, service),
                       .version = service.target.number,
                       .wanted = service.terms.instances,
                       .detail = detail_of(state, service),
                       .settled = is_settled(state, service),
                       .failed = service.stage == Service::Stage::Stopped || service.undone != 0,
                       .next_run = next_run(service)};
  if (status.detail.empty() && !service.removed) status.detail = service.pull_warning;
  if (!service.preemption.empty() && !service.removed) {
    status.detail += (status.detail.empty() ? "" : "; ") + service.preemption;
  }
  for (const Instance& instance : service.instances) {
    if (instance.listed()) ++status.healthy;
    status.instances.push_back({.task = instance.task.str(),
                                .state = instance_state(service, instance),
                                .version = instance.version,
                                .hostname = instance.hostname,
                                .address = instance.address,
                                .ports = instance.ports});
  }
  return status;
}

std::string to_string(const ServiceStatus& status) {
  std::string line = status.name + ": " + status.state;
  if (!status.job) {
    line += ", version " + std::to_string(status.version) + ", " + std::to_string(status.healthy) +
            "/" + std::to_string(status.wanted) + " healthy";
  }
  return status.detail.empty() ? line : line + "; " + status.detail;
}

}  // namespace meseta::services
