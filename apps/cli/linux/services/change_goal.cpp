#include "cli/linux/services/change_goal.hpp"

#include <algorithm>
#include <set>

#include "services/dependency_graph.hpp"
#include "services/report/condition.hpp"

namespace meseta::cli {

namespace {

using GoalKind = services::Change::Kind;

bool is_taken_down(const services::ServiceStatus& service) {
  return service.state == "stopping" || service.state == "down";
}

// Returns `service` if it has a canary, or else the first service with a canary in the chain of
// dependencies that `service` is waiting for. Returns null if there is none.
const services::ServiceStatus* canary_before(const services::ServiceStatus* service,
                                             const ServicesView& view) {
  for (std::size_t step = 0; service != nullptr && step < view.services.size(); ++step) {
    if (service->state == "canary") return service;
    const auto* const wait = find_condition(*service, services::ConditionKind::Dependency);
    service = wait == nullptr ? nullptr : view.find(wait->subject);
  }
  return nullptr;
}

std::string advice_on_failure(const services::ServiceStatus& failed) {
  const std::string& name = failed.name;
  if (failed.state == "waiting")
    return name + " is waiting for a service or job that has failed; see `meseta ps`";
  return name + " has failed; see `meseta logs " + name + " --stderr`" +
         (failed.state == "paused" ? ", and `meseta rollback " + name + "`" : "");
}

std::string advice_on_canaries(const std::set<std::string>& services) {
  if (services.empty()) return "";
  const std::string names = join_texts({services.begin(), services.end()}, ",");
  return "the canary is running; continue with `meseta promote " + names +
         "`, or revert with `meseta rollback " + names + "`";
}

}  // namespace

ChangeEnd ChangeEnd::superseded(const std::string& service, const std::string& how) {
  return {false,
          "another change has superseded this one: " + service + " " + how + "; see `meseta ps`"};
}

ChangeGoal::ChangeGoal(const services::Change& change,
                       const std::vector<services::ChangeEffect>& effects)
    : kind_(change.kind) {
  for (const services::ServiceSpec& spec : change.stack.services) {
    Target& aim = targets_[spec.name];
    if (!spec.terms.everywhere && !spec.terms.job) aim.instances = spec.terms.instances;
    aim.scheduled = !spec.terms.schedule.empty();
  }
  for (const std::string& name : services::followers_with({}, change.stack))
    targets_[name].follows_scheduled = true;
  for (const services::Change::Subject& subject : change.subjects) {
    Target& aim = targets_[subject.name];
    if (kind_ == GoalKind::Scale) aim.instances = subject.instances;
  }
  const bool of_all = targets_.empty();
  for (const services::ChangeEffect& effect : effects) {
    if (!of_all && !targets_.contains(effect.service)) continue;
    Target& aim = targets_[effect.service];
    if (effect.version != 0) aim.version = effect.version;
    // Use the count that the scheduler reports. If the file omits `instances`, the service keeps
    // the count from `meseta scale`.
    if (kind_ == GoalKind::Up && aim.instances && effect.instances != 0)
      aim.instances = effect.instances;
  }
}

std::vector<const services::ServiceStatus*> ChangeGoal::subjects_in(
    const ServicesView& view) const {
  std::vector<const services::ServiceStatus*> subjects;
  for (const services::ServiceStatus& service : view.services) {
    if (targets_.contains(service.name)) subjects.push_back(&service);
  }
  return subjects;
}

std::optional<ChangeEnd> ChangeGoal::evaluate(const ServicesView& view) {
  if (view.unanswered) return std::nullopt;
  if (kind_ == GoalKind::Down || kind_ == GoalKind::DeleteData || kind_ == GoalKind::ForgetData) {
    return evaluate_removal(view);
  }
  bool complete = view.listings_current;
  const services::ServiceStatus* failed = nullptr;
  std::set<std::string> canaries;
  for (auto& [name, aim] : targets_) {
    const services::ServiceStatus* const service = view.find(name);
    if (const std::string how = deviation(service, aim); !how.empty())
      return ChangeEnd::superseded(name, how);
    // Do not wait for jobs that run on a schedule, because such a run is not part of the change.
    if (aim.follows_scheduled ||
        (aim.scheduled && (service->next_run != kTimeMax || service->failed)))
      continue;
    complete = complete && service->settled && service->state != "running";
    if (const auto* const canary = canary_before(service, view)) {
      canaries.insert(canary->name);
    } else if (has_failed(*service) && (failed == nullptr || service->failed)) {
      // Prefer a service that has failed itself over one that only waits for a failed service.
      failed = service;
    }
  }
  if (failed != nullptr) return ChangeEnd{false, advice_on_failure(*failed)};
  if (!complete) return std::nullopt;
  return ChangeEnd{true, advice_on_canaries(canaries)};
}

std::optional<ChangeEnd> ChangeGoal::evaluate_removal(const ServicesView& view) const {
  // If the last service was removed, also wait until the scheduler has ended, so that the next
  // `meseta up` does not find a scheduler that is shutting down.
  bool complete = !view.ending;
  for (const auto& [name, aim] : targets_) {
    complete = complete && !view.has_unknown_instance(name);
    const services::ServiceStatus* const service = view.find(name);
    if (service == nullptr) continue;
    if (kind_ == GoalKind::Down && !is_taken_down(*service))
      return ChangeEnd::superseded(name, "is up again");
    const bool deletes = kind_ == GoalKind::DeleteData &&
                         std::any_of(service->volumes.begin(), service->volumes.end(),
                                     [](const auto& volume) { return volume.state == "deleting"; });
    complete = complete && !deletes && service->state != "stopping";
  }
  return complete ? std::optional(ChangeEnd{true}) : std::nullopt;
}

std::string ChangeGoal::deviation(const services::ServiceStatus* service, Target& aim) {
  if (service == nullptr || is_taken_down(*service)) return "was taken down";
  // A failed update is rolled back, which restores the earlier number of instances. That is not
  // another change, so compare the numbers only for `meseta scale` or if the service has not
  // failed.
  const bool counts = kind_ == GoalKind::Scale || !service->failed;
  if (counts && aim.instances.value_or(service->wanted) != service->wanted) {
    return "was scaled to " + std::to_string(service->wanted);
  }
  if (kind_ == GoalKind::Scale) return "";
  if (aim.version == 0) {
    aim.version = service->version;
    assumes_versions_ = true;
  }
  const bool is_undone = service->failed && service->version < aim.version;
  if (service->version == aim.version || is_undone) return "";
  return "is now at version " + std::to_string(service->version) + ", not " +
         std::to_string(aim.version);
}

bool ChangeGoal::has_failed(const services::ServiceStatus& service) const {
  // For `meseta scale`, ignore an earlier failed update, because it does not prevent scaling.
  if (kind_ == GoalKind::Scale) return service.state == "failing";
  if (service.state == "waiting") return service.settled;
  return service.failed && service.state != "reverting";
}

}  // namespace meseta::cli
