#include "services/state.hpp"

#include <algorithm>
#include <set>
#include <span>
#include <utility>

#include "services/job_runs.hpp"
#include "services/reconcile/finished_instances.hpp"
#include "services/reconcile/instance_launch.hpp"
#include "services/report/condition.hpp"

namespace meseta::services {

namespace {

// Returns true if the service has a healthy instance while its update cannot continue without help,
// which can last for days.
bool serves_while_stuck(const Service& service) {
  const bool rests = service.stage == Service::Stage::Stopped || service.canaries() > 0 ||
                     service.progress.stalled ||
                     has_condition(service.findings, ConditionKind::NoAbleAgent);
  return !service.terms.job && service.stable && rests &&
         std::any_of(service.instances.begin(), service.instances.end(),
                     [](const Instance& one) { return one.listed(); });
}

// Returns the time of the change that created the service's target version, or 0 if that time is
// unknown.
Time target_created_at(const Service& service) {
  for (const PastVersion& past : service.history) {
    if (past.version.number == service.target.number) return past.at;
  }
  return {};
}

bool has_writable_folder(const TaskSpec& task) {
  return std::any_of(task.volumes.begin(), task.volumes.end(),
                     [](const Volume& one) { return !one.read_only; });
}

}  // namespace

void Backoff::fail(const Terms& terms, Time now) {
  if (now < until_) return;  // Instances that fail during the same delay count as one failure.
  const bool recovered = delay_ == Duration{} || now - until_ > terms.backoff_max * 2;
  delay_ = std::min(recovered ? terms.backoff : delay_ * 2, terms.backoff_max);
  until_ = now + delay_;
}

Instance* Service::find(const Text& task) {
  // Try a binary search first. Instances are in launch order, except for tasks that were added
  // again after the scheduler had dropped them. The linear search at the end finds those.
  constexpr std::size_t kFew = 16;
  std::span<Instance> near = instances;
  for (const std::uint64_t launch = near.size() > kFew ? launch_number_of(task) : 0;
       near.size() > kFew;) {
    const std::size_t half = near.size() / 2;
    near = launch < launch_number_of(near[half].task) ? near.first(half) : near.subspan(half);
  }
  for (Instance& one : near) {
    if (one.task == task && !one.is_gap) return &one;
  }
  const auto found = std::find_if(instances.rbegin(), instances.rend(), [&](const Instance& one) {
    return one.task == task && !one.is_gap;
  });
  return found == instances.rend() ? nullptr : &*found;
}

void Service::aim_at(Version version) {
  target = std::move(version);
  stage = Stage::Waiting;
  failures = 0;
  undone = 0;
  failure.clear();
  pull_warning.clear();
  preemption.clear();
  lost_run = {};
  backoff = {};
  asked = false;
  unfit_reasons.clear();
  suspects = {.agents = std::move(suspects.agents)};
  adopted = false;
  progress.stalled_since = kTimeMax;
  progress.stalled = false;
  progress.running_since = kTimeMax;
  progress.has_started = false;
  std::erase_if(finished,
                [&](const FinishedInstance& one) { return one.version == target.number; });
}

bool Service::has_bindings() const {
  return stops_first() && !terms.job && !terms.everywhere && !has_data() &&
         (has_writable_folder(target.task) || (stable && has_writable_folder(stable->task)));
}

std::uint32_t Service::canaries() const {
  const bool updates = stage == Stage::Rolling && stable && stable->number != target.number;
  return updates && promoted != target.number ? std::min(terms.update.canary, terms.instances) : 0;
}

const Version* Service::version(std::uint32_t number) const {
  if (target.number == number) return &target;
  if (stable && stable->number == number) return &*stable;
  if (previous && previous->number == number) return &*previous;
  for (const PastVersion& past : history) {
    if (past.version.number == number) return &past.version;
  }
  return nullptr;
}

const Service* State::find(std::string_view name) const {
  const auto found =
      std::partition_point(services.begin(), services.end(),
                           [&](const Service& service) { return service.name < name; });
  return found != services.end() && found->name == name ? &*found : nullptr;
}

Service* State::find(std::string_view name) {
  return const_cast<Service*>(std::as_const(*this).find(name));
}

// A service with data that a template names is not included, because its addresses stay the same
// after a restart. So services with data may name each other in their templates.
std::vector<std::string> State::services_used_by(const TaskSpec& task) const {
  std::vector<std::string> names = task.uses;
  for (const Template& one : task.templates) {
    if (!one.signal.empty()) continue;
    for (const std::string& name : one.services) {
      const Service* const other = find(name);
      if (other != nullptr && !other->has_data() && !other->terms.job) names.push_back(name);
    }
  }
  return names;
}

const Service* State::awaited_by(const Service& service) const {
  for (const std::string& name : service.terms.depends_on) {
    const Service* const other = find(name);
    if (other == nullptr) continue;
    const bool need_only_run = std::ranges::binary_search(service.terms.only_started, name);
    if (need_only_run && other->progress.has_started) continue;
    if (!need_only_run && has_finished_unhealthy(*other)) return other;
    // New versions that were deployed together may need each other, so they wait for a stuck
    // update. A service that was deployed later, or a recurring job, uses the version that is
    // running.
    const bool is_apart = recurs(service) || target_created_at(service) > target_created_at(*other);
    if (is_apart && serves_while_stuck(*other)) continue;
    if (recurs(service) && !other->terms.job && other->stage == Service::Stage::Waiting &&
        other->stable)
      continue;
    if (other->stage != Service::Stage::Done || other->job.awaits_first_run) return other;
  }
  for (const std::string& name : services_used_by(service.target.task)) {
    const Service* const other = find(name);
    if (other == nullptr || other->removed || other->adopted) continue;
    const bool changes = other->stage == Service::Stage::Rolling && other->canaries() == 0 &&
                         !other->progress.stalled;
    if (!other->stable || (changes && !service.terms.job)) return other;
    // A job that runs once is part of the same deployment, so it waits for the update. Otherwise
    // the instance that it uses could be replaced in the middle of its run.
    const bool runs_once = service.terms.job && !recurs(service);
    if (runs_once && (changes || other->stage == Service::Stage::Waiting)) return other;
  }
  return nullptr;
}

std::vector<Text> State::roles() const {
  std::set<Text> roles;
  for (const Service& service : services) {
    for (const DataVolume& volume : service.volumes) roles.emplace(volume.role);
    for (const DataVolume& copy : service.copies) roles.emplace(copy.role);
    if (service.removed) continue;
    roles.emplace(service.target.task.role);
    if (service.stable) roles.emplace(service.stable->task.role);
  }
  return {roles.begin(), roles.end()};
}

bool State::needs_gpus() const {
  const auto needs = [](const Version& version) {
    return resources_of(version.task).gpus() > Quantity{};
  };
  return bound_to_gpus ||
         std::any_of(services.begin(), services.end(), [&](const Service& service) {
           return service.terms.everywhere || needs(service.target) ||
                  (service.stable && needs(*service.stable));
         });
}

// Launch numbers continue from the wall-clock time in milliseconds, so that they are still unique
// if the same backup is restored twice.
void State::note_restored(Time wall) {
  constexpr std::uint64_t kGap = 10'000;
  const auto clock = static_cast<std::uint64_t>(std::max<std::int64_t>(wall.ns, 0) / 1'000'000);
  gaps.push_back({launches, std::max(launches + kGap, clock)});
  launches = gaps.back().last;
}

}  // namespace meseta::services
