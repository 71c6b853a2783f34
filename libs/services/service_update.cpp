#include "services/service_update.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "engine/base/try.hpp"
#include "engine/resources/text_form.hpp"
#include "services/data/data_checks.hpp"
#include "services/data/path_memory.hpp"
#include "services/history/version_history.hpp"
#include "services/job_runs.hpp"
#include "services/reconcile/finished_instances.hpp"
#include "services/reconcile/image_checks.hpp"
#include "services/reconcile/instance_launch.hpp"
#include "services/reconcile/registry_logins.hpp"

namespace meseta::services {

namespace {

bool inherits_user(const Service& service, const TaskSpec& task) {
  const auto hands_down = [&](const Version& earlier) {
    return earlier.image.keeps_earlier_user() && earlier.task.image == task.image &&
           earlier.task.user == task.user;
  };
  return hands_down(service.target) || (service.stable && hands_down(*service.stable));
}

// Returns the version to run for this task and image. If they match the stable version, that
// version is reused with its number, so that its instances need not be replaced.
Version version_for(Service& service, const TaskSpec& task, const ImageChoice& image) {
  if (service.stable && service.stable->task == task && !image.supersedes(service.stable->image)) {
    return *service.stable;
  }
  return {++service.versions, task, image};
}

// Returns true if `task` equals `stored` once the default CPU and memory are added to `stored`.
// Release 0.1.0 did not add these defaults to `resources` that named only some amounts.
bool only_gains_defaults(TaskSpec stored, const TaskSpec& task) {
  Resources amounts = parse_resources(stored.resources).value_or(Resources());
  const Quantities named = amounts.scalars();
  amounts += parse_resources("cpus:0.1;mem:128")->filter([&](const Resource& one) {
    return named.get(one.name) == Quantity{};
  });
  stored.resources = meseta::to_string(amounts);
  return stored == task;
}

// Updates the job to match `spec`. Returns a description of the change for the user, or nothing if
// the job is unchanged.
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
    job.job.awaits_first_run = true;
  }
  if (!changed && before == spec.terms && followed == follows) return std::nullopt;
  if (follows) return following_text(job);
  if (spec.terms.schedule.empty()) return "changed";
  return "runs at '" + spec.terms.schedule + "'" +
         (spec.terms.time_zone.empty() ? "" : " in " + spec.terms.time_zone);
}

// Returns a warning if the service runs in Docker and `next` adds sidecars or steps, because Docker
// cannot run task groups.
std::string docker_warning(const Service& service, const TaskSpec& next) {
  if (!next.is_group() || service.target.task.is_group() ||
      std::ranges::none_of(service.instances, &Instance::docker))
    return "";
  return "; with sidecars or steps it no longer runs in Docker, so it cannot use an image that "
         "only Docker has";
}

// Describes the changed settings that affect instances which are already running, so that `meseta
// up` can report them.
std::string settings_change_text(const Terms& before, const Terms& after) {
  std::string text;
  if (before.may_finish != after.may_finish)
    text += after.may_finish ? "; finishes when it exits with 0" : "; restarts after each exit";
  if (before.networks != after.networks) text += "; its networks change";
  return text;
}

// Updates the service to match `spec`. Returns a description of the change for the user, or nothing
// if the service is unchanged. If the description ends with the list of changed keys, the function
// moves `notes` in front of that list, because a dry run drops everything after the list.
std::optional<std::string> update_service(Service& service, const ServiceSpec& spec,
                                          const ImageChoice& image, bool is_new,
                                          std::string& notes) {
  const Terms before = std::exchange(service.terms, spec.terms);
  // If the new version leaves the private network, keep the old `networks`. Instances of earlier
  // versions must stay in those networks, also after a rollback.
  if (!spec.task.private_network && !is_new) service.terms.networks = before.networks;
  service.scaled = service.scaled && spec.keeps_scale && !is_new && before.instances > 0;
  if (spec.terms.everywhere || service.scaled) service.terms.instances = before.instances;
  const bool has_failed = service.stage == Service::Stage::Stopped;
  const bool repaired = has_failed && image.digest != service.target.image.digest;
  if (is_new || repaired || service.adopted || service.target.task != spec.task) {
    const std::string changes = changes_text(service.target.task, spec.task) +
                                count_text(before.instances, service.terms.instances) +
                                settings_change_text(before, service.terms);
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
  // Instances that have finished run again, as with `docker compose up`. If no instance is left, a
  // new version is made, so that it waits for `depends_on` and can fail.
  const bool runs_again = finished_count(service) > 0;
  if (runs_again && service.instances.empty()) {
    service.aim_at({++service.versions, spec.task, service.target.image});
    return "runs again as " + version_text(service.target);
  }
  service.finished.clear();
  // The tasks are equal, but the new task may mark more accurately which variables are secrets.
  service.target.task = spec.task;
  if (spec.terms.everywhere && !before.everywhere) return "scales to all agents";
  if (before.instances != service.terms.instances) {
    return "scales to " + std::to_string(spec.terms.instances);
  }
  if (runs_again) return "runs again";
  if (before == service.terms) return std::nullopt;
  return "changed" + settings_change_text(before, service.terms);
}

// Clears the stable version, so that the version that ran before `meseta down` is not launched in
// place of the target. Only an explicit rollback returns to that version.
void drop_stable(Service& service) {
  if (service.stable && service.stable->number != service.target.number)
    service.previous = service.stable;
  service.stable.reset();
}

// Marks these parts as sensitive in all versions of the service, because an earlier version can
// contain the same password.
void mark_sensitive(const SensitiveParts& parts, Service& service) {
  const auto mark = [&](Version& version) {
    for (const std::string& name : parts.names) version.task.sensitive.add(name);
  };
  mark(service.target);
  if (service.stable) mark(*service.stable);
  if (service.previous) mark(*service.previous);
  for (PastVersion& past : service.history) mark(past.version);
}

Result<Updated> update_to(State& state, const ServiceSpec& spec, const ChangeFacts& facts,
                          const std::set<std::string>& followers) {
  for (const std::string& name : spec.terms.depends_on) {
    if (spec.terms.job || !followers.contains(name)) continue;
    return refuse("'" + spec.name + "' depends on '" + name +
                  "', which runs on a schedule; expected a service, or a job that runs once");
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
    return refuse("'" + spec.name + "' is already a " + (service->terms.job ? "job" : "service") +
                  "; remove it first with `meseta down " + spec.name + "`");
  }
  TRY(check_same_data(*service, spec.task));
  TRY(check_no_shrinking(*service, spec.task));
  service->removed = false;
  const auto logins = update_logins(*service, spec.logins);
  TRY(logins);
  std::string notes = (logins->empty() ? "" : "; " + *logins) + docker_warning(*service, spec.task);
  const std::uint32_t versions = service->versions;
  SensitiveParts marked = service->target.task.sensitive;
  const ImageChoice image = image_for(*service, spec.task, facts);
  const std::optional<std::string> done =
      spec.terms.job ? update_job(*service, spec, image, is_new, followers.contains(spec.name))
                     : update_service(*service, spec, image, is_new, notes);
  if (service->versions != versions) {
    note_version(*service, facts);
    service->notices.clear();
  }
  mark_sensitive(spec.task.sensitive, *service);
  // Keep the earlier marks of sensitive values. A client of an older release sends no marks, and
  // that must not expose the values.
  const std::vector<NamedText>& variables = spec.task.environment;
  std::erase_if(marked.names, [&](const std::string& name) {
    return name != SensitiveParts::kCommands &&
           !std::ranges::binary_search(variables, name, {}, &NamedText::name);
  });
  mark_sensitive(marked, *service);
  if (is_new && service->has_data()) drop_stable(*service);
  const bool idles = spec.task.command == kIdleCommand && !spec.task.sidecars.empty();
  return Updated{
      done.value_or(logins->empty() ? "unchanged" : "changed") +
          image_text(*service, image, service->versions != versions) + notes +
          (idles ? "; it has no image or command, so only its sidecars run" : "") +
          (service->scaled ? "; keeps " + std::to_string(service->terms.instances) + " instances"
                           : ""),
      done.has_value() || !logins->empty()};
}

}  // namespace

std::string version_text(const Version& version) {
  return "version " + std::to_string(version.number);
}

// If the command could not resolve the tag, the current digest is kept. Agents that pulled the
// image by its digest do not know it by its tag.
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

// Deploying an unchanged file replaces no instance, even if the tag points to another image. The
// text then says how to run the new image.
std::string image_text(const Service& service, const ImageChoice& found, bool has_new_version) {
  const ImageChoice& used = service.target.image;
  const std::string restart = "`meseta restart " + service.name;
  if (found.kind == ImageChoice::Kind::Kept && !used.digest.empty()) {
    return "; it keeps its image digest until you run " + restart + " --pull missing`";
  }
  if (used.digest.empty()) return "";
  if (found.supersedes(used))
    return "; its tag now points to another image; use " + restart + "` to run that image";
  return has_new_version ? ", image " + used.digest : "";
}

std::string changes_text(const TaskSpec& before, const TaskSpec& after) {
  std::string keys;
  for (const std::string& key : changed_keys(before, after))
    keys += (keys.empty() ? "" : ", ") + key;
  if (differ_in_secrets(before, after)) keys += ", secrets";
  return keys.empty() ? "" : "; changes " + keys;
}

std::string count_text(std::uint32_t before, std::uint32_t after) {
  if (before == after) return "";
  return "; scales from " + std::to_string(before) + " to " + std::to_string(after);
}

// A working service of a Compose project keeps its health settings if they are the only difference
// and an older release merely did not read them. Otherwise, deploying an unchanged file after an
// upgrade would restart every service of the project.
Result<Updated> apply_spec(State& state, ServiceSpec spec, bool is_in_project,
                           const ChangeFacts& facts, const std::set<std::string>& followers) {
  const Service* const service = state.find(spec.name);
  const bool works = service != nullptr && !service->removed && !service->adopted &&
                     service->stage == Service::Stage::Done;
  if (!is_in_project || !works || !only_gains_compose_health(service->target.task, spec.task))
    return update_to(state, spec, facts, followers);
  const bool follows_image = spec.task.health.follows_image();
  spec.task.health = service->target.task.health;
  auto done = update_to(state, spec, facts, followers);
  if (done && follows_image)
    done->text +=
        "; its image's HEALTHCHECK, if any, takes effect only when the service next changes";
  return done;
}

}  // namespace meseta::services
