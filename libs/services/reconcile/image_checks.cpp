#include "services/reconcile/image_checks.hpp"

#include <algorithm>
#include <utility>

#include "engine/base/number_text.hpp"
#include "services/reconcile/finished_instances.hpp"
#include "services/report/condition.hpp"
#include "services/rollout.hpp"

namespace meseta::services {

namespace {

bool follows_image(const Service& service, const Instance& instance) {
  const Version* const version = service.version(instance.version);
  return version != nullptr && version->task.health.follows_image();
}

// Returns true if `line` is the command `words` in the form that earlier releases stored: joined
// with spaces, and quoted for the shell.
bool has_same_words(std::string line, const std::vector<std::string>& words) {
  std::string joined;
  for (const std::string& word : words) joined += (joined.empty() ? "" : " ") + word;
  for (std::string* const text : {&line, &joined})
    std::erase_if(*text, [](char c) { return c == '\'' || c == '"' || c == '\\'; });
  return line == joined;
}

}  // namespace

bool is_checked_by_image(const Service& service, const Instance& instance) {
  return instance.checked && follows_image(service, instance);
}

Time watch_image_check(Service& service, const Instance& instance, Time now) {
  const bool is_on_trial = service.stage == Service::Stage::Rolling &&
                           instance.version == service.target.number &&
                           (!service.stable || service.stable->number != instance.version);
  if (!is_on_trial) return kTimeMax;
  const UpdateTerms& update = service.terms.update;
  const Health& health = service.target.task.health;
  const Duration patience =
      std::max(update.timeout, health.grace + health.interval * (health.failures_max + 1));
  const Time due = instance.unchanged.value_or(now) + patience;
  if (instance.failed_checks == 0 && now < due) return due;
  // Make this failure reach `failures_max`. The instance is not replaced, so no further failure
  // would ever follow.
  service.failures = std::max(service.failures + 1, update.failures_max) - 1;
  note_failure(service, instance.version,
               instance.failed_checks == 0 ? "not healthy within " + print_duration(patience.ns)
               : instance.check_failure.empty() ? "the health check failed"
                                                : instance.check_failure,
               now);
  return now;
}

Time update_has_started(Service& service, Time now) {
  const auto runs_target = [&](const Instance& one) {
    return one.is_running() && one.version == service.target.number;
  };
  const bool runs =
      service.target.task.health.follows_image() && service.stage != Service::Stage::Waiting &&
      launched_version(service) == &service.target &&
      std::ranges::count_if(service.instances, runs_target) + finished_count(service) >=
          service.terms.instances;
  Progress& progress = service.progress;
  progress.running_since = runs ? std::min(progress.running_since, now) : kTimeMax;
  const Time due = runs ? progress.running_since + service.terms.update.healthy_for : kTimeMax;
  // Request another step at once, because a service that was already handled in this step may be
  // waiting for this service.
  if (!std::exchange(progress.has_started, now >= due) && progress.has_started) return now;
  return progress.has_started ? kTimeMax : due;
}

std::optional<Condition> find_unchecked_image(const Service& service) {
  for (const Instance& one : service.instances) {
    if (!one.live() || one.checked || !follows_image(service, one)) continue;
    return Condition{ConditionKind::NotEnforced,
                     "if its image has a HEALTHCHECK, the check is not run: the agent on " +
                         one.hostname + " could not do so when " + one.task.str() + " was launched",
                     "upgrade that agent, and run `meseta restart " + service.name + "`", "health"};
  }
  return std::nullopt;
}

bool only_gains_compose_health(const TaskSpec& deployed, const TaskSpec& task) {
  if (deployed.health == task.health) return false;
  TaskSpec earlier = task;
  Health& health = earlier.health;
  health.image_check = Health::ImageCheck::Unnamed;
  if (!health.arguments.empty() && has_same_words(deployed.health.target, health.arguments)) {
    health.target = deployed.health.target;
    health.arguments.clear();
  }
  return earlier == deployed;
}

}  // namespace meseta::services
