#include "backends/sim/checkers/service_checker.hpp"

#include <algorithm>

#include "engine/event/unreachable_status.hpp"
#include "model/components/simulated_team.hpp"
#include "services/data/shared_data.hpp"
#include "services/host.hpp"
#include "services/job_runs.hpp"

namespace meseta {

namespace {

// Returns the lowest number of healthy instances that may remain when `task` is killed. If
// instances belong to volumes or agents, an instance stops before its successor starts, so up to
// `at_once` instances may be missing.
std::int64_t fewest_healthy(const services::Service& service, const Text& task) {
  const services::Terms& terms = service.terms;
  const bool stops_first = service.has_slots() || service.stops_first();
  std::int64_t fewest = std::int64_t{terms.instances} -
                        std::max(terms.update.unavailable, stops_first ? terms.update.at_once : 0);
  const std::int64_t at_least = std::min(terms.at_least, terms.instances);
  for (const services::Instance& one : service.instances) {
    if (one.task != task) continue;
    // An overdue drain stops waiting for a replacement, so only `at_least` still applies.
    if (one.stop_request.reason == services::StopReason::Drain && one.stop_request.overdue)
      fewest = 0;
    if (one.stop_request.forced) return fewest;
  }
  for (const auto& [agent, vacancy] : service.progress.vacancies) fewest -= vacancy.skipped ? 1 : 0;
  return std::max(fewest, at_least);
}

// Returns true if the volume, binding or agent that the task belongs to is not wanted any more.
// Such a task is stopped regardless of how many other instances are healthy.
bool is_surplus(const services::Service& service, const Text& task) {
  for (const services::Instance& one : service.instances) {
    if (one.task != task) continue;
    for (const services::DataVolume& volume : service.volumes) {
      if (volume.index == one.index && volume.phase == services::DataVolume::Phase::Deleting)
        return true;
    }
    if (service.has_data() || service.has_bindings()) return one.index >= service.terms.instances;
    return service.terms.everywhere && one.stop_request.reason == services::StopReason::Drain;
  }
  return false;
}

}  // namespace

EventFilter ServiceChecker::watched() const {
  return EventFilter::heard<Boot, Subscribed, UpdateForward, Alarm>() |
         EventFilter::sent<Accept, Kill>();
}

void ServiceChecker::handled(const Handled& what, std::span<const Want> wants, Time now) {
  const Event& event = what.event;
  if (event.body.is<Boot>() && event.as<Boot>().role == Boot::Role::Scheduler &&
      event.as<Boot>().index == cast_.services_index()) {
    node_ = what.target;
  }
  if (what.target != node_) return;
  if (what.now >= silence_ends_) write_off_silent();
  if (event.body.is<Subscribed>() && event.session != session_) {
    session_ = event.session;
    silence_ends_ = what.now + services::AgentTimeouts().silence;
    for (auto& [service, tasks] : tasks_) {
      for (auto& [name, task] : tasks) {
        task.confirmed = false;
        task.silent = true;
      }
    }
  }
  if (event.body.is<UpdateForward>() && event.session == session_) {
    on_update(event.as<UpdateForward>().status);
  }
  for (const Want& want : wants) {
    if (want.verb != Want::Verb::Send) continue;
    if ((want.body.is<Kill>() || want.body.is<Accept>()) && cast_.services()->held)
      check_held(want, now);
    if (want.body.is<Kill>()) on_kill(want.body.as<Kill>().task, now);
    if (!want.body.is<Accept>()) continue;
    for_each_task(want.body.as<Accept>().operations,
                  [&](const Ref<TaskInfo>& task) { on_launch(*task, now); });
  }
}

void ServiceChecker::write_off_silent() {
  silence_ends_ = kTimeMax;
  for (auto& [service, tasks] : tasks_) {
    for (auto& [name, task] : tasks) {
      task.written_off = task.written_off || task.silent;
      task.present = task.present && !task.silent;
    }
  }
}

void ServiceChecker::check_held(const Want& call, Time now) const {
  std::vector<Text> tasks;
  if (call.body.is<Kill>()) {
    tasks.push_back(call.body.as<Kill>().task);
  } else {
    for_each_task(call.body.as<Accept>().operations, [&](const Ref<TaskInfo>& task) {
      // A task without a role was launched by a fault, not by the services policy.
      if (!task->role.empty()) tasks.push_back(task->name);
    });
  }
  for (const Text& task : tasks) {
    // A task that belongs to no service was launched by a fault.
    if (services::service_of(task).empty()) continue;
    violated(now, node_,
             "services: " + task.str() + " was started or stopped while the services were on hold");
  }
}

// Checks that two instances never write to the same folder. This is judged from the tasks that
// really run, not from what the framework has been told.
void ServiceChecker::launched(const Run& run, Time now) {
  const std::string name = services::service_of(run.task.name);
  const auto found = tasks_[name].find(run.task.name);
  if (found == tasks_[name].end() || !found->second.folder || found->second.uncertain ||
      !run.starts)
    return;
  Text& writer = writers_[{name, *found->second.folder}];
  if (!writer.empty() && writer != run.task.name && !tasks_[name][writer].uncertain &&
      !SimulatedTeam::of(cast_)->has_lost(writer.str())) {
    violated(now, run.agent,
             "services: " + run.task.name.str() + " starts before " + writer.str() + " has ended");
  }
  writer = run.task.name;
}

void ServiceChecker::gone(const Run& run, Time) {
  std::erase_if(writers_, [&](const auto& one) { return one.second == run.task.name; });
}

// Restoring the registry also rolls back the state of a namespace, so the state of every known task
// becomes uncertain.
void ServiceChecker::restored(std::size_t, Time) {
  const SimulatedTeam* const team = SimulatedTeam::of(cast_);
  if (team == nullptr || !team->has_namespace()) return;
  for (auto& [service, tasks] : tasks_) {
    for (auto& [name, task] : tasks) task = {.uncertain = true};
  }
}

void ServiceChecker::on_update(const StatusUpdate& status) {
  if (precedes_cause(status)) return;
  auto& tasks = tasks_[services::service_of(status.task)];
  const auto found = tasks.find(services::instance_of(status.task));
  if (found == tasks.end()) return;
  Task& task = found->second;
  // The update is about a sidecar or a step. If that task ends without finishing successfully, its
  // whole instance ends.
  if (found->first != status.task) {
    if (is_terminal(status.state) && status.state != TaskState::Finished) task.written_off = true;
    return;
  }
  task.confirmed = true;
  task.silent = false;
  task.present = services::is_present(status.state);
  task.written_off = task.written_off || !task.present;
  if (status.state != TaskState::Running) return;
  if (!task.checked) task.healthy = true;
  if (status.details && status.details->healthy) task.healthy = *status.details->healthy;
}

void ServiceChecker::on_launch(const TaskInfo& info, Time now) {
  const std::string name = services::service_of(info.name);
  if (name.empty()) return;  // A task that belongs to no service was launched by a fault.
  auto& tasks = tasks_[name];
  if (const Text instance = services::instance_of(info.name); instance != info.name) {
    // A task without a role means that a fault has reused the name of a sidecar. When that task
    // ends, the framework will end the whole instance.
    if (info.role.empty() && tasks.contains(instance)) tasks[instance].uncertain = true;
    return;
  }
  const bool checked = info.supervision && info.supervision->health.kind != CheckKind::None;
  const auto [task, is_new] =
      tasks.try_emplace(info.name, Task{.agent = info.agent, .checked = checked});
  task->second.uncertain = !is_new;
  if (!is_new) return;
  const services::Service* const service = cast_.services()->find(name);
  if (service == nullptr || service->terms.instances == 0) {
    return violated(now, node_,
                    "services: task " + info.name.str() + " is launched, but not wanted");
  }
  const services::Terms& terms = service->terms;
  if (service->has_data()) return;  // DataChecker checks the services that have data.
  for (const services::Instance& one : service->instances) {
    if (one.task == info.name && service->has_bindings()) task->second.folder = one.index;
  }
  std::int64_t most = terms.job
                          ? services::parallelism_of(*service)
                          : terms.instances + (service->stops_first() ? 0 : terms.update.at_once) +
                                service->canaries();
  if (service->has_bindings()) return;  // launched() checks the services that have bindings.
  if (terms.everywhere) most = 1;
  const std::int64_t count = std::count_if(tasks.begin(), tasks.end(), [&](const auto& one) {
    return one.second.present && !one.second.uncertain &&
           (!terms.everywhere || one.second.agent == info.agent);
  });
  if (count <= most) return;
  violated(now, node_,
           "services: with task " + info.name.str() + " there are " + std::to_string(count) +
               " instances; at most " + std::to_string(most) + " are allowed");
}

void ServiceChecker::on_kill(const Text& name, Time now) {
  auto& tasks = tasks_[services::service_of(name)];
  const auto found = tasks.find(name);
  if (found == tasks.end()) return;
  Task& task = found->second;
  if (std::exchange(task.killed, true) || !task.healthy || task.written_off || task.uncertain)
    return;
  const services::Service* const service = cast_.services()->find(services::service_of(name));
  if (service == nullptr || service->terms.job || is_surplus(*service, name)) return;
  // All instances stop while the volume that the service shares is being copied.
  if (services::paused_owner(*cast_.services(), *service) != nullptr) return;
  const std::int64_t least = fewest_healthy(*service, name);
  const std::int64_t count = std::count_if(tasks.begin(), tasks.end(), [](const auto& one) {
    const Task& other = one.second;
    return !other.killed &&
           (other.uncertain || (other.present && other.healthy && other.confirmed));
  });
  if (count >= least) return;
  violated(now, node_,
           "services: without task " + name.str() + " there are " + std::to_string(count) +
               " healthy instances; at least " + std::to_string(least) + " are required");
}

std::string unconverged(const services::State& state, const std::set<Text>& running) {
  using Stage = services::Service::Stage;
  std::map<std::string, std::uint32_t> counts;
  for (const Text& task : running) {
    const std::string name = services::service_of(task);
    if (name.empty()) continue;  // A task that belongs to no service was launched by a fault.
    if (state.find(name) == nullptr) return "task " + task.str() + " runs, but is not wanted";
    if (services::instance_of(task) == task)
      ++counts[name];
    else if (!running.contains(services::instance_of(task)))
      return "task " + task.str() + " is running, but belongs to no known instance";
  }
  for (const services::Service& service : state.services) {
    if (service.terms.job) continue;
    const bool never_began = service.stage == Stage::Waiting && !service.stable;
    const std::uint32_t count = counts[service.name];
    const std::uint32_t wanted =
        service.terms.instances + (service.has_slots() ? 0 : service.canaries());
    if (!never_began && count != wanted) {
      return "service " + service.name + " runs " + std::to_string(count) + " instances, not " +
             std::to_string(wanted);
    }
    for (const services::Instance& instance : service.instances) {
      const bool outdated =
          service.stage == Stage::Done && instance.version != service.target.number;
      if (outdated && running.contains(instance.task)) {
        return "task " + instance.task.str() + " runs an old version after its update";
      }
    }
  }
  return "";
}

}  // namespace meseta
