#include "services/change.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "engine/base/closest.hpp"
#include "engine/base/try.hpp"
#include "services/change_checks.hpp"
#include "services/change_facts.hpp"
#include "services/data/data_changes.hpp"
#include "services/data/data_checks.hpp"
#include "services/data/data_plan.hpp"
#include "services/data/path_memory.hpp"
#include "services/data/shared_data.hpp"
#include "services/dependency_graph.hpp"
#include "services/history/journal_notes.hpp"
#include "services/history/version_history.hpp"
#include "services/job_runs.hpp"
#include "services/network/listing_merge.hpp"
#include "services/network/network_changes.hpp"
#include "services/reconcile/recovery.hpp"
#include "services/reconcile/registry_logins.hpp"
#include "services/rollout.hpp"
#include "services/service_update.hpp"
#include "services/state.hpp"

namespace meseta::services {

namespace {

void note_change(State& state, const std::string& name, const std::string& done,
                 const ChangeFacts& facts) {
  Service* const service = state.find(name);
  if (service == nullptr) return;
  note_event(*service, {.kind = "change", .text = done, .author = facts.author, .at = facts.at});
}

std::string take_down(Service& service) {
  service.removed = true;
  service.terms.instances = 0;
  service.terms.aliases.clear();
  service.terms.published.clear();
  service.logins.clear();
  if (!service.bindings.empty()) {
    return "stops; its folder stays on " + service.bindings.front().hostname +
           (service.project.empty() ? ", but the next `meseta up` can choose another agent" : "");
  }
  if (service.volumes.empty() && service.copies.empty()) return "stops";
  return "stops; its data is kept until `meseta data delete " + service.name + "`";
}

Result<std::string> scale(Service& service, std::uint32_t instances) {
  if (service.terms.job) return refuse("'" + service.name + "' is a job, which cannot be scaled");
  if (service.terms.everywhere) {
    return refuse("'" + service.name + "' runs on all agents; change `instances` in its file");
  }
  service.scaled = instances != 1 && (service.scaled || service.terms.instances == 1);
  service.instances_before.reset();
  service.terms.instances = instances;
  return "scales to " + std::to_string(instances);
}

Result<std::string> bring_up(State& state, const Stack& file, const ChangeFacts& facts) {
  auto plan = plan_data(file, state);
  TRY(plan);
  inherit_logins(state, plan->stack);
  const Stack& stack = plan->stack;
  hand_over_data(*plan, state);
  const std::string warnings = network_warnings(stack, state);
  std::string stopped;
  // The instance counts that `meseta scale` set for renamed services, keyed by the new name.
  std::map<std::string, std::uint32_t> scales;
  for (const auto& [earlier, later] : plan->successors) {
    Service& service = *state.find(earlier);
    plan->notes[later].insert(0, "; takes over the data of " + earlier);
    if (service.removed) continue;
    if (service.scaled) scales[later] = service.terms.instances;
    take_down(service);
    stopped += earlier + ": stops, as " + later + " replaces it\n";
  }
  std::string lines;
  std::set<std::string> named;
  const std::set<std::string> followers = followers_with(state, stack);
  for (const ServiceSpec& spec : stack.services) {
    auto done = apply_spec(state, spec, !stack.project.empty(), facts, followers);
    TRY(done);
    if (spec.keeps_scale && scales.contains(spec.name)) {
      TRY(scale(*state.find(spec.name), scales[spec.name]));
      done->text += "; keeps " + std::to_string(scales[spec.name]) + " instances";
    }
    lines += spec.name + ": " + done->text + plan->notes[spec.name] + "\n";
    if (done->is_changed) note_change(state, spec.name, done->text, facts);
    named.insert(spec.name);
  }
  remember_project(*plan, state);
  lines += stopped;
  for (Service& other : state.services) {
    if (other.removed || named.contains(other.name)) continue;
    other.job.follows = followers.contains(other.name);
    if (other.job.awaits_first_run && !recurs(other)) other.aim_at(other.target);
    if (!stack.project.empty() && !other.project.empty() &&
        !plan->match.members.contains(other.name))
      continue;
    lines += other.name + ": not in the file; it stays until `meseta down " + other.name +
             (stack.space.empty() ? "" : " --namespace " + stack.space) + "`\n";
  }
  return lines + warnings + merge_listings(stack, facts.file, state);
}

Result<std::string> restart(State& state, Service& service,
                            const std::optional<Behavior>& simulated, const ChangeFacts& facts) {
  if (service.terms.job && service.stage == Service::Stage::Rolling) return "is already running";
  const std::vector<Service*> followers = followers_of(state, service);
  if (const Service* const busy = busy_among(state, followers)) {
    return refuse("'" + busy->name + "', which runs after '" + service.name +
                  "', has not ended yet; wait for it to end");
  }
  if (const Service* const first = state.awaited_by(service);
      first != nullptr && first->job.awaits_first_run && first->stage == Service::Stage::Done) {
    return refuse("'" + service.name + "' depends on '" + first->name +
                  "', which has not run yet; use `meseta restart " + first->name + "`");
  }
  for (Service* const follower : followers) follower->aim_at(follower->target);
  const ImageChoice image = image_for(service, service.target.task, facts);
  Version next{++service.versions, service.target.task, image};
  if (simulated) next.task.simulated = *simulated;
  service.aim_at(std::move(next));
  note_version(service, facts);
  return (service.terms.job ? "runs now" : "restarts as " + version_text(service.target)) +
         image_text(service, image, true);
}

Result<std::string> return_to(Service& service, const Version& earlier) {
  TRY(check_same_data(service, earlier.task));
  const std::uint32_t instances = service.terms.instances;
  std::string changes = changes_text(service.target.task, earlier.task);
  if (service.stable && service.stable->number == earlier.number) restore_count(service);
  changes += count_text(instances, service.terms.instances);
  service.aim_at(earlier);
  service.promoted = service.target.number;
  // A rollback repairs the service, so it does not wait for the service's dependencies.
  service.stage = Service::Stage::Rolling;
  return "rolls back to " + version_text(service.target) + changes;
}

Result<std::string> promote(Service& service) {
  const std::string name = "'" + service.name + "'";
  if (service.canaries() == 0) return refuse(name + " has no canary; see `meseta ps`");
  const auto is_good = [&](const Instance& one) {
    return one.version == service.target.number && one.listed() && one.proven;
  };
  if (std::count_if(service.instances.begin(), service.instances.end(), is_good) <
      service.canaries()) {
    return refuse("the canary of " + name + " is not healthy yet; wait, or use `meseta rollback " +
                  service.name + "`");
  }
  service.promoted = service.target.number;
  return "updates to " + version_text(service.target);
}

Result<std::string> roll_back(Service& service, std::uint32_t number) {
  if (service.terms.job)
    return refuse("'" + service.name + "' is a job, which cannot be rolled back");
  if (number != 0) {
    if (const Version* const version = service.version(number)) return return_to(service, *version);
    return refuse("'" + service.name + "' has no version " + std::to_string(number) +
                  "; see `meseta history " + service.name + "`");
  }
  const bool updating = service.stable && service.stable->number != service.target.number;
  if (!updating && service.stage != Service::Stage::Done && service.stable) {
    return "is already rolling back to " + version_text(service.target);
  }
  const std::optional<Version>& earlier = updating ? service.stable : service.previous;
  if (!earlier) return refuse("'" + service.name + "' has no earlier version to roll back to");
  return return_to(service, *earlier);
}

// Marks the unknown instance with this name for killing. Returns false if there is no such
// instance.
bool stop_stray(State& state, const std::string& name) {
  bool found = false;
  for (auto& [task, stray] : state.strays) {
    if (instance_of(task).view() == name) found = stray.unwanted = true;
  }
  return found;
}

Result<std::string> change_one(Change::Kind kind, const Change::Subject& subject,
                               const ChangeFacts& facts, State& state) {
  Service* const service = state.find(subject.name);
  if (kind == Change::Kind::Down && stop_stray(state, subject.name)) return "stops";
  if (service != nullptr && is_about_data(kind)) return change_data(state, *service, kind, subject);
  if (service == nullptr || (service->removed && kind != Change::Kind::Down)) {
    std::vector<std::string> names;
    for (const Service& other : state.services) {
      if (!other.removed) names.push_back(other.name);
    }
    const std::string near(closest(subject.name, names));
    return refuse("unknown service '" + subject.name + "'; " +
                  (near.empty() ? "see `meseta ps`" : "did you mean '" + near + "'?"));
  }
  if (service->adopted && kind != Change::Kind::Down && subject.version == 0) {
    return refuse(
        "'" + subject.name +
        "' runs a version that is not in the restored backup; use `meseta up` with its file");
  }
  switch (kind) {
    case Change::Kind::Scale: {
      const auto done = scale(*service, subject.instances);
      return done ? *done + unshared_volumes_text(state, *service) : done;
    }
    case Change::Kind::Restart:
      return restart(state, *service, subject.simulated, facts);
    case Change::Kind::Rollback:
      return roll_back(*service, subject.version);
    case Change::Kind::Promote:
      return promote(*service);
    default:
      if (!service->has_data()) remember_folders(*service);
      return take_down(*service);
  }
}

Result<std::string> change_each(const Change& change, const ChangeFacts& facts, State& state) {
  std::vector<Change::Subject> subjects = change.subjects;
  if (subjects.empty() && change.kind == Change::Kind::Down) {
    for (const Service& service : state.services) subjects.push_back({.name = service.name});
  }
  std::string lines;
  for (const Change::Subject& subject : subjects) {
    const auto done = change_one(change.kind, subject, facts, state);
    TRY(done);
    lines += subject.name + ": " + *done + "\n";
    note_change(state, subject.name, *done, facts);
  }
  return lines;
}

std::ptrdiff_t active_transfers_of(const Service* service) {
  if (service == nullptr) return 0;
  return std::ranges::count_if(service->transfers,
                               [](const DataTransfer& one) { return one.failure.empty(); });
}

// Returns the effect of the change on each service that it names. A change that names no service
// applies to all services.
std::vector<ChangeEffect> effects_of(const Change& change, const State& before,
                                     const State& after) {
  std::set<std::string_view> named;
  for (const ServiceSpec& spec : change.stack.services) named.insert(spec.name);
  for (const Change::Subject& subject : change.subjects) named.insert(subject.name);
  std::vector<ChangeEffect> effects;
  for (const Service& service : after.services) {
    if (named.empty() ? service.removed && change.kind != Change::Kind::Down
                      : !named.contains(service.name))
      continue;
    effects.push_back(
        {service.name, service.adopted ? 0 : service.target.number, service.terms.instances,
         active_transfers_of(&service) == active_transfers_of(before.find(service.name))});
  }
  return effects;
}

}  // namespace

Result<std::string> make_change(const Change& change, State& state) {
  return make_change(change, {}, state);
}

Result<std::string> make_change(const Change& change, const ChangeFacts& facts, State& state) {
  if (change.resumes()) {
    state.effects.clear();
    if (state.held) return resume(state, change.kind, facts);
    return std::string("nothing is on hold\n");
  }
  TRY(check_not_held(change, state));
  State next = state;
  auto lines = change.kind == Change::Kind::Up ? bring_up(next, change.stack, facts)
                                               : change_each(change, facts, next);
  if (!lines) return lines;
  TRY(check_consistency(state, next));
  next.edited = true;
  next.effects = effects_of(change, state, next);
  state = std::move(next);
  return lines;
}

}  // namespace meseta::services
