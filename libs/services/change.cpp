#include "services/change.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "engine/base/closest.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/text_form.hpp"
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
#include "services/reconcile/finished_instances.hpp"
#include "services/reconcile/image_checks.hpp"
#include "services/reconcile/instance_launch.hpp"
#include "services/reconcile/recovery.hpp"
#include "services/reconcile/registry_logins.hpp"
#include "services/rollout.hpp"
#include "services/state.hpp"

namespace meseta::services {

namespace {

std::string version_text(const Version& version) {
  return "version " + std::to_string(version.number);
}

bool inherits_user(const Service& service, const TaskSpec& task) {
  const auto hands_down = [&](const Version& earlier) {
    return earlier.image.keeps_earlier_user() && earlier.task.image == task.image &&
           earlier.task.user == task.user;
  };
  return hands_down(service.target) || (service.stable && hands_down(*service.stable));
}

// If the tag was not resolved, a digest stays: agents that have pulled it do not know it by the
// tag.
ImageChoice image_for(const Service& service, const TaskSpec& task, const ChangeFacts& facts) {
  ImageChoice present =
      service.target.task.image == task.image ? service.target.image : ImageChoice();
  for (const ChangeFacts::Image& image : facts.images) {
    if (image.service != service.name || image.name != task.image) continue;
    if (image.choice.kind != ImageChoice::Kind::Tag || present.digest.empty())
      present = image.choice;
    present.inherited = inherits_user(service, task);
  }
  return present;
}

// A file that has not changed replaces no instance, also if its tag has moved.
std::string image_text(const Service& service, const ImageChoice& found, bool has_new_version) {
  const ImageChoice& used = service.target.image;
  const std::string restart = "`meseta restart " + service.name;
  if (found.kind == ImageChoice::Kind::Kept && !used.digest.empty()) {
    return "; it keeps its digest until " + restart + " --pull missing`";
  }
  if (used.digest.empty()) return "";
  if (found.supersedes(used)) return "; its tag has another image now, which " + restart + "` runs";
  return has_new_version ? ", image " + used.digest : "";
}

// The stable version keeps its number, so that its instances need not be replaced.
Version version_for(Service& service, const TaskSpec& task, const ImageChoice& image) {
  if (service.stable && service.stable->task == task && !image.supersedes(service.stable->image)) {
    return *service.stable;
  }
  return {++service.versions, task, image};
}

// In 0.1.0, resources that named only some amounts lacked the defaults of the others.
bool only_gains_defaults(TaskSpec stored, const TaskSpec& task) {
  Resources amounts = parse_resources(stored.resources).value_or(Resources());
  const Quantities named = amounts.scalars();
  amounts += parse_resources("cpus:0.1;mem:128")->filter([&](const Resource& one) {
    return named.get(one.name) == Quantity{};
  });
  stored.resources = meseta::to_string(amounts);
  return stored == task;
}

// Returns no text if the job is unchanged.
std::optional<std::string> update_job(Service& job, const ServiceSpec& spec,
                                      const ImageChoice& image, bool is_new, bool follows) {
  const bool recurred = recurs(job);
  const Terms before = std::exchange(job.terms, spec.terms);
  const bool followed = std::exchange(job.job.follows, follows);
  if (only_gains_defaults(job.target.task, spec.task)) job.target.task = spec.task;
  const bool changed = is_new || job.target.task != spec.task;
  if (is_new || before.schedule != spec.terms.schedule || before.zone_rule != spec.terms.zone_rule)
    job.scheduled = kTimeMax;
  const bool is_due = changed || recurred || job.stage == Service::Stage::Stopped ||
                      before.instances != spec.terms.instances;
  if (is_due && !recurs(job)) {
    job.aim_at({++job.versions, spec.task, image});
    return "runs once";
  }
  if (changed) job.target = {++job.versions, spec.task, image};
  if (is_new) {
    job.stage = Service::Stage::Done;
    job.job.unrun = true;
  }
  if (!changed && before == spec.terms && followed == follows) return std::nullopt;
  if (follows) return following_text(job);
  if (spec.terms.schedule.empty()) return "changed";
  return "runs at '" + spec.terms.schedule + "'" +
         (spec.terms.time_zone.empty() ? "" : " in " + spec.terms.time_zone);
}

// Such as `; changes image, secrets`.
std::string changes_text(const TaskSpec& before, const TaskSpec& after) {
  std::string keys;
  for (const std::string& key : changed_keys(before, after))
    keys += (keys.empty() ? "" : ", ") + key;
  if (differ_in_secrets(before, after)) keys += ", secrets";
  return keys.empty() ? "" : "; changes " + keys;
}

// Docker runs no groups of tasks.
std::string docker_text(const Service& service, const TaskSpec& next) {
  if (!next.is_group() || service.target.task.is_group() ||
      std::ranges::none_of(service.instances, &Instance::docker))
    return "";
  return "; with sidecars or steps it leaves Docker, so it cannot use an image that only Docker "
         "has";
}

// These terms change how instances that run already behave, so `up` names them.
std::string terms_text(const Terms& before, const Terms& after) {
  std::string text;
  if (before.may_finish != after.may_finish)
    text += after.may_finish ? "; finishes when it exits with 0" : "; restarts after each exit";
  if (before.networks != after.networks) text += "; has other networks";
  return text;
}

std::string count_text(std::uint32_t before, std::uint32_t after) {
  if (before == after) return "";
  return "; scales from " + std::to_string(before) + " to " + std::to_string(after);
}

// Returns no text if the service is unchanged. It takes `notes` if its text lists the changed keys,
// because a dry run drops whatever follows that list.
std::optional<std::string> update_service(Service& service, const ServiceSpec& spec,
                                          const ImageChoice& image, bool is_new,
                                          std::string& notes) {
  const Terms before = std::exchange(service.terms, spec.terms);
  // The instances of earlier versions stay in their networks, also after a rollback.
  if (!spec.task.private_network && !is_new) service.terms.networks = before.networks;
  service.scaled = service.scaled && spec.keeps_scale && !is_new && before.instances > 0;
  if (spec.terms.everywhere || service.scaled) service.terms.instances = before.instances;
  const bool has_failed = service.stage == Service::Stage::Stopped;
  const bool repaired = has_failed && image.digest != service.target.image.digest;
  if (is_new || repaired || service.adopted || service.target.task != spec.task) {
    const std::string changes = changes_text(service.target.task, spec.task) +
                                count_text(before.instances, service.terms.instances) +
                                terms_text(before, service.terms);
    if (is_new || before.everywhere) service.instances_before.reset();
    if (!is_new && !before.everywhere && before.instances != service.terms.instances)
      service.instances_before = service.instances_before.value_or(before.instances);
    service.aim_at(version_for(service, spec.task, image));
    return is_new
               ? "starts with " + version_text(service.target)
               : "updates to " + version_text(service.target) + std::exchange(notes, {}) + changes;
  }
  if (before.instances != service.terms.instances) service.instances_before.reset();
  if (has_failed) {
    service.pulled.clear();
    service.aim_at(service.target);
    return "tries " + version_text(service.target) + " again";
  }
  service.undone = 0;
  // So does `docker compose up`. A new version waits for `depends_on`, and can fail.
  const bool runs_again = finished_count(service) > 0;
  if (runs_again && service.instances.empty()) {
    service.aim_at({++service.versions, spec.task, service.target.image});
    return "runs again as " + version_text(service.target);
  }
  service.finished.clear();
  service.target.task = spec.task;  // It may tell better which variables are secrets.
  if (spec.terms.everywhere && !before.everywhere) return "scales to all agents";
  if (before.instances != service.terms.instances) {
    return "scales to " + std::to_string(spec.terms.instances);
  }
  if (runs_again) return "runs again";
  if (before == service.terms) return std::nullopt;
  return "changed" + terms_text(before, service.terms);
}

// What ran before a `down` must not stand in for the target. Only a rollback returns to it.
void drop_stable(Service& service) {
  if (service.stable && service.stable->number != service.target.number)
    service.previous = service.stable;
  service.stable.reset();
}

struct Updated {
  std::string text;
  bool is_changed = false;
};

Result<Updated> update(State& state, const ServiceSpec& spec, const ChangeFacts& facts,
                       const std::set<std::string>& followers) {
  for (const std::string& name : spec.terms.depends_on) {
    if (spec.terms.job || !followers.contains(name)) continue;
    return refuse("'" + spec.name + "' depends on '" + name +
                  "', which follows a schedule; expected a service, or a job that runs once");
  }
  Service* service = state.find(spec.name);
  const bool is_new = service == nullptr || service->removed;
  if (service == nullptr) {
    const auto place =
        std::partition_point(state.services.begin(), state.services.end(),
                             [&](const Service& other) { return other.name < spec.name; });
    service = &*state.services.insert(place, {.name = spec.name, .terms = spec.terms});
  }
  return_to_folders(*service, spec);
  if (service->terms.job != spec.terms.job) {
    return refuse("'" + spec.name + "' is a " + (service->terms.job ? "job" : "service") +
                  " already; remove it first with `meseta down " + spec.name + "`");
  }
  TRY(check_same_data(*service, spec.task));
  TRY(check_no_shrinking(*service, spec.task));
  service->removed = false;
  const auto logins = update_logins(*service, spec.logins);
  TRY(logins);
  std::string notes = (logins->empty() ? "" : "; " + *logins) + docker_text(*service, spec.task);
  const std::uint32_t versions = service->versions;
  const ImageChoice image = image_for(*service, spec.task, facts);
  const std::optional<std::string> done =
      spec.terms.job ? update_job(*service, spec, image, is_new, followers.contains(spec.name))
                     : update_service(*service, spec, image, is_new, notes);
  if (service->versions != versions) {
    note_version(*service, facts);
    service->notices.clear();
  }
  if (is_new && service->has_data()) drop_stable(*service);
  const bool idles = spec.task.command == kIdleCommand && !spec.task.sidecars.empty();
  return Updated{
      done.value_or(logins->empty() ? "unchanged" : "changed") +
          image_text(*service, image, service->versions != versions) + notes +
          (idles ? "; without image and command, only its sidecars run" : "") +
          (service->scaled ? "; keeps " + std::to_string(service->terms.instances) + " instances"
                           : ""),
      done.has_value() || !logins->empty()};
}

// An upgrade and an unchanged file must not restart every service of a project.
Result<Updated> update_in_project(State& state, ServiceSpec spec, const ChangeFacts& facts,
                                  const std::set<std::string>& followers) {
  const Service* const service = state.find(spec.name);
  const bool works = service != nullptr && !service->removed && !service->adopted &&
                     service->stage == Service::Stage::Done;
  if (!works || !only_gains_compose_health(service->target.task, spec.task))
    return update(state, spec, facts, followers);
  const bool follows_image = spec.task.health.follows_image();
  spec.task.health = service->target.task.health;
  auto done = update(state, spec, facts, followers);
  if (done && follows_image)
    done->text += "; a HEALTHCHECK of its image counts only once the service changes";
  return done;
}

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
  return "stops; its data stay until `meseta data delete " + service.name + "`";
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
  const Stack& stack = plan->stack;
  hand_over_data(*plan, state);
  const std::string warnings = network_warnings(stack, state);
  std::string stopped;
  std::map<std::string, std::uint32_t> scales;  // What `meseta scale` has set for an earlier name.
  for (const auto& [earlier, later] : plan->successors) {
    Service& service = *state.find(earlier);
    plan->notes[later].insert(0, "; has the data of " + earlier);
    if (service.removed) continue;
    if (service.scaled) scales[later] = service.terms.instances;
    take_down(service);
    stopped += earlier + ": stops, as " + later + " replaces it\n";
  }
  std::string lines;
  std::set<std::string> named;
  const std::set<std::string> followers = followers_with(state, stack);
  for (const ServiceSpec& spec : stack.services) {
    auto done = stack.project.empty() ? update(state, spec, facts, followers)
                                      : update_in_project(state, spec, facts, followers);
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
    if (other.job.unrun && !recurs(other)) other.aim_at(other.target);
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
  if (service.terms.job && service.stage == Service::Stage::Rolling) return "is running already";
  const std::vector<Service*> followers = followers_of(state, service);
  if (const Service* const busy = busy_among(state, followers)) {
    return refuse("'" + busy->name + "' follows '" + service.name +
                  "' and has not ended; wait for it");
  }
  if (const Service* const first = state.awaited_by(service);
      first != nullptr && first->job.unrun && first->stage == Service::Stage::Done) {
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
  service.stage = Service::Stage::Rolling;  // A repair does not wait for other services.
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
  if (service.terms.job) return refuse("'" + service.name + "' is a job, which has no rollback");
  if (number != 0) {
    if (const Version* const version = service.version(number)) return return_to(service, *version);
    return refuse("'" + service.name + "' has no version " + std::to_string(number) +
                  "; see `meseta history " + service.name + "`");
  }
  const bool updating = service.stable && service.stable->number != service.target.number;
  if (!updating && service.stage != Service::Stage::Done && service.stable) {
    return "is rolling back to " + version_text(service.target) + " already";
  }
  const std::optional<Version>& earlier = updating ? service.stable : service.previous;
  if (!earlier) return refuse("'" + service.name + "' has no earlier version to roll back to");
  return return_to(service, *earlier);
}

// False if there is no unknown instance of this name.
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
    return refuse("'" + subject.name +
                  "' runs a version that the restored backup lacks; use "
                  "`meseta up` with its file");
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

// A change that names no service is about all of them.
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
    return std::string("nothing is held\n");
  }
  TRY(check_not_held(change, state));
  State next = state;
  auto lines = change.kind == Change::Kind::Up ? bring_up(next, change.stack, facts)
                                               : change_each(change, facts, next);
  if (!lines) return lines;
  TRY(check_whole(state, next));
  next.edited = true;
  next.effects = effects_of(change, state, next);
  state = std::move(next);
  return lines;
}

}  // namespace meseta::services
