#include "backends/sim/checkers/availability_checker.hpp"

#include <algorithm>

#include "backends/sim/world.hpp"
#include "model/components/scenario_rule_index.hpp"
#include "model/scenario/other_work.hpp"
#include "services/agent_filter.hpp"
#include "services/reconcile/instance_launch.hpp"
#include "services/rollout.hpp"

namespace meseta {

namespace {

constexpr Duration kReplacementMax = minutes(1);
// If launches have failed on this many agents, the scheduler may treat the service's version as
// faulty.
constexpr std::uint32_t kFailingAgentsMin = 3;

bool fails_launches(Trouble kind) {
  return kind == Trouble::FailLaunches || kind == Trouble::FailCard || kind == Trouble::FailImages;
}

bool takes_agents_down(const FaultSpec& fault) {
  using enum FaultSpec::Kind;
  return fault.master.empty() && fault.framework.empty() &&
         (fault.kind == Lose || fault.kind == Crash || fault.kind == Reboot ||
          fault.kind == Restart);
}

bool is_covered(const FaultSpec& fault) {
  using enum FaultSpec::Kind;
  return fails_launches(fault.kind) || takes_agents_down(fault) || fault.kind == TakeRoom ||
         fault.kind == SlowLaunches || fault.kind == KillTasks;
}

// Returns the resources of a task and its executor. Each task of a group counts the ports of the
// shared executor again, so the checker tends to underestimate the free capacity.
Quantities held_by(const TaskInfo& task) {
  Quantities held = task.resources->quantities();
  if (task.executor) held += task.executor->resources.quantities();
  return held;
}

bool can_run_anywhere(const services::Service& service, const services::TaskSpec& task) {
  const auto is_fixed = [](const services::Port& port) { return port.host != 0; };
  return !service.has_slots() && task.constraints.empty() && task.spread_max == 0 &&
         task.container.data_owner.empty() &&
         std::none_of(task.ports.begin(), task.ports.end(), is_fixed) &&
         services::resources_of(task).scalars().get(KnownName::Disk) == Quantity{};
}

}  // namespace

bool AvailabilityChecker::applies_to(const Scenario& scenario) {
  const PolicySpec& policy = scenario.policy;
  const auto is_own = [](const FrameworkSpec& one) {
    return one.runs_services() || one.name == kOtherWork;
  };
  return !scenario.frameworks.empty() && scenario.frameworks.back().runs_services() &&
         std::all_of(scenario.frameworks.begin(), scenario.frameworks.end(), is_own) &&
         std::any_of(scenario.faults.begin(), scenario.faults.end(), is_covered) &&
         !has_rules(scenario) && policy.quotas.empty() && policy.teams.empty() &&
         !policy.whitelist && policy.max_offer.empty() && policy.acls == Acls{} &&
         policy.rate_limits == RateLimits{};
}

AvailabilityChecker::AvailabilityChecker(const World& world, const Troubles& troubles)
    : world_(world),
      troubles_(troubles),
      first_agent_(world.cast().count(Boot::Role::Master)),
      machines_(world.cast().count(Boot::Role::Agent)) {
  for (const FaultSpec& fault : world.scenario().faults) {
    const Time at = world.start() + fault.at;
    if (!is_covered(fault)) until_ = std::min(until_, at);
    if (!fails_launches(fault.kind)) blames_until_ = std::min(blames_until_, at);
    if (takes_agents_down(fault)) down_from_ = std::min(down_from_, at);
    if (fault.kind == Trouble::SlowLaunches)
      launch_delay_ = std::max(launch_delay_, Duration{fault.size});
  }
}

bool AvailabilityChecker::has_room(const services::Service& service) const {
  const services::Version* const version = services::launched_version(service);
  if (version == nullptr || !can_run_anywhere(service, version->task)) return false;
  const services::TaskSpec& task = version->task;
  Quantities needed = services::resources_of(task).scalars();
  needed.add(KnownName::Ports, Quantity::whole(static_cast<std::int64_t>(task.ports.size())));
  for (std::uint32_t i = 0; i < machines_.size(); ++i) {
    const auto has = [&](Trouble kind) { return troubles_.at({first_agent_ + i}, kind); };
    if (machines_[i].is_broken || has(Trouble::FailLaunches) || has(Trouble::Lose) ||
        has(Trouble::Crash) || has(Trouble::TakeRoom) ||
        (has(Trouble::FailImages) && !task.image.empty())) {
      continue;
    }
    const AgentInfo& agent = *world_.cast().agent(i);
    if (!task.spread.empty() && !services::property_of(agent, task.spread)) continue;
    // A master offers agents with GPUs only to frameworks that use GPUs.
    if (agent.resources.gpus() > Quantity{} && needed.get(KnownName::Gpus) == Quantity{}) continue;
    Quantities taken = machines_[i].used;
    if (has(Trouble::FailCard)) taken.add(KnownName::Gpus, Quantity::whole(1));
    if ((agent.resources.unreserved().quantities() - taken).contains(needed)) return true;
  }
  return false;
}

void AvailabilityChecker::launched(const Run& run, Time now) {
  if (now >= until_) return;
  Machine& machine = machines_[run.place.value - first_agent_];
  machine.used += held_by(run.task);
  const std::string name = services::service_of(run.task.name);
  Progress& course = progress_[name];
  if (run.starts) {
    course.running += services::instance_of(run.task.name) == run.task.name ? 1U : 0U;
    course.short_since = kTimeMax;
    // On an agent with these faults, another task of the same group may fail after this task has
    // started.
    if (run.task.executor && (troubles_.at(run.place, Trouble::FailLaunches) ||
                              troubles_.at(run.place, Trouble::FailCard))) {
      course.excused = true;
    }
    return;
  }
  if (!std::exchange(machine.has_failed, true)) ++failed_machines_;
  machine.is_broken = machine.is_broken || !troubles_.at(run.place, Trouble::FailCard) ||
                      run.task.resources->cards().get(0) == 0;
  course.launch_failed = true;
  const services::Service* const service = world_.cast().services()->find(name);
  // A job with a task group is excused, because the group's other tasks have started, and a run
  // that has started counts as an attempt.
  course.excused = course.excused || service == nullptr || !has_room(*service) ||
                   (service->terms.job && run.task.executor);
}

void AvailabilityChecker::ended(const Run& run, TaskState state, Time now) {
  if (now >= until_ || !run.starts || state == TaskState::Finished) return;
  const std::string name = services::service_of(run.task.name);
  const services::Service* const service = world_.cast().services()->find(name);
  if (state == TaskState::Failed || (service != nullptr && service->terms.job)) {
    progress_[name].excused = true;
  }
}

void AvailabilityChecker::gone(const Run& run, Time now) {
  if (now >= until_) return;
  machines_[run.place.value - first_agent_].used -= held_by(run.task);
  if (run.starts && services::instance_of(run.task.name) == run.task.name) {
    --progress_[services::service_of(run.task.name)].running;
  }
}

void AvailabilityChecker::look(const Sight& sight) {
  const services::State* const state = world_.cast().services();
  if (sight.now >= until_ || state == nullptr) return;
  for (const services::Service& service : state->services) {
    Progress& course = progress_[service.name];
    if (!service.terms.job) check_count(service, course, sight.now);
    if (sight.now < blames_until_) check_blame(service, course, sight.now);
  }
}

void AvailabilityChecker::check_count(const services::Service& service, Progress& course,
                                      Time now) const {
  const services::Terms& terms = service.terms;
  const bool is_short =
      course.running < terms.instances && service.waits.empty() && has_room(service);
  course.short_since = is_short ? std::min(course.short_since, now) : kTimeMax;
  const PolicySpec& policy = world_.scenario().policy;
  const Duration notice = policy.agent_ping_timeout * (policy.max_agent_ping_timeouts + 1);
  const Duration bound = kReplacementMax + service.target.task.stop_grace +
                         (terms.backoff_max + launch_delay_) * (failed_machines_ + 1) +
                         (now >= down_from_ ? notice : Duration{});
  if (!is_short || now - course.short_since <= bound) return;
  violated(now, {},
           "availability: service " + service.name + " has had " + std::to_string(course.running) +
               " of " + std::to_string(terms.instances) + " instances for " +
               std::to_string((now - course.short_since) / seconds(1)) +
               " s, although a working agent has free capacity");
  course.short_since = kTimeMax;
}

void AvailabilityChecker::check_blame(const services::Service& service, Progress& course,
                                      Time now) const {
  const bool has_failed = service.stage == services::Service::Stage::Stopped || service.undone != 0;
  if (!has_failed || !course.launch_failed || course.excused) return;
  course.excused = true;
  const services::Version* const version =
      service.version(service.undone != 0 ? service.undone : service.target.number);
  if (failed_machines_ >= kFailingAgentsMin || version == nullptr ||
      version->task.simulated.outcome != services::Behavior::Outcome::Works) {
    return;
  }
  violated(now, {},
           "availability: version " + std::to_string(version->number) + " of " + service.name +
               " has failed because of its agents, although a working agent had free capacity");
}

}  // namespace meseta
