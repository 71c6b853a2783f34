#include "services/status.hpp"

#include <algorithm>
#include <utility>

#include "engine/resources/text_form.hpp"
#include "services/data/data_copies.hpp"
#include "services/data/path_memory.hpp"
#include "services/history/journal_notes.hpp"
#include "services/history/version_history.hpp"
#include "services/job_runs.hpp"
#include "services/network/network_reach.hpp"
#include "services/reconcile/finished_instances.hpp"
#include "services/reconcile/image_checks.hpp"
#include "services/reconcile/instance_launch.hpp"
#include "services/report/condition.hpp"
#include "services/report/service_conditions.hpp"
#include "services/rollout.hpp"

namespace meseta::services {

namespace {

const char* instance_state(const Service& service, const Instance& instance) {
  if (instance.ended) return "ended";
  if (instance.is_lost()) return "unreachable";
  if (instance.unknown) return "unknown";
  if (instance.is_stopping()) return "stopping";
  if (instance.draining) return "draining";
  if (instance.healthy) return service.terms.job ? "running" : "healthy";
  const bool has_verdict = instance.failed_checks > 0 && is_checked_by_image(service, instance);
  return instance.proven || has_verdict ? "unhealthy" : "starting";
}

const char* job_state(const Service& job) {
  if (job.stage == Service::Stage::Rolling) return job.instances.empty() ? "waiting" : "running";
  if (job.stage == Service::Stage::Stopped) return "failed";
  return recurs(job) ? "scheduled" : "finished";
}

const char* service_state(const Service& service) {
  if (service.stage == Service::Stage::Stopped) return service.stable ? "paused" : "failing";
  if (service.stage == Service::Stage::Done) {
    if (!is_complete(service)) return "adjusting";
    return service.terms.instances > 0 && finished_count(service) == service.terms.instances
               ? "finished"
               : "ready";
  }
  if (!service.stable) return "starting";
  if (service.canaries() > 0 && is_complete(service)) return "canary";
  return service.target.number <= service.stable->number ? "reverting" : "updating";
}

// Returns true if the service has been taken down, and only its volumes or its host folders remain.
bool keeps_data(const Service& service) {
  const auto is_kept = [](const DataVolume& one) { return one.phase == DataVolume::Phase::Ready; };
  return service.removed && service.instances.empty() &&
         (!service.volumes.empty() || !service.copies.empty() || remembers_folders(service)) &&
         std::all_of(service.volumes.begin(), service.volumes.end(), is_kept) &&
         (!service.transfers.empty() || std::ranges::all_of(service.copies, is_kept));
}

const char* state_word(const State& state, const Service& service) {
  if (state.held) return "held";
  if (service.removed) return keeps_data(service) ? "down" : "stopping";
  if (service.terms.job && awaits_first_run(blocker_of(state, service))) return "scheduled";
  const bool waits = service.terms.job || state.awaited_by(service) != nullptr;
  if (service.stage == Service::Stage::Waiting && waits) return "waiting";
  return service.terms.job ? job_state(service) : service_state(service);
}

std::string joined(const std::string& first, const std::string& second) {
  return first + (first.empty() || second.empty() ? "" : "; ") + second;
}

std::vector<VolumeStatus> volumes_of(const Service& service) {
  std::vector<VolumeStatus> all;
  for (const DataVolume& volume : service.volumes) {
    const char* state = volume.index < service.terms.instances ? "used" : "kept";
    if (volume.phase == DataVolume::Phase::Creating) state = "creating";
    if (volume.phase == DataVolume::Phase::Deleting) state = "deleting";
    all.push_back({volume.index, volume.id, state, volume.hostname, volume.megabytes});
  }
  for (const DataVolume& copy : service.copies) {
    const char* state = is_being_filled(service, copy) ? "copying" : "old";
    if (copy.phase == DataVolume::Phase::Deleting) state = "deleting";
    all.push_back({copy.index, copy.id, state, copy.hostname, copy.megabytes});
  }
  return all;
}

// Returns the folders in the volumes of `owner`. They include folders that only other services
// mount, and folders that no service mounts any more.
std::vector<FolderStatus> folders_of(const State& state, const Service& owner) {
  std::vector<FolderStatus> all;
  if (!owner.has_data()) return all;
  for (const DataName& one : owner.data_names) {
    if (one.stored)
      all.push_back(
          {one.folder, one.source, one.folder.empty() ? owner.target.task.data.path : ""});
  }
  const auto add = [&](const Volume& mounted) {
    auto found = std::ranges::find(all, mounted.host, &FolderStatus::name);
    if (found == all.end()) found = all.insert(found, {.name = mounted.host});
    if (found->path.empty()) found->path = mounted.inner;
  };
  if (owner.target.task.container.data_folders.empty()) return all;
  std::ranges::for_each(owner.target.task.container.data_folders, add);
  for (const Service& other : state.services) {
    const ContainerSettings& container = other.target.task.container;
    if (container.data_owner == owner.name) std::ranges::for_each(container.data_folders, add);
    for (const ContainerSettings::SharedFolder& one : container.other_data) {
      if (one.owner == owner.name) add(one.folder);
    }
  }
  return all;
}

InstanceStatus instance_status(const Service& service, const Instance& instance) {
  InstanceStatus status{.task = instance.task.str(),
                        .state = instance_state(service, instance),
                        .version = instance.version,
                        .hostname = instance.hostname,
                        .address = instance.address,
                        .ports = instance.ports,
                        .stop_blocked = instance.live() && instance.stop_blocked};
  const Version* const version = service.version(instance.version);
  if (version == nullptr) return status;
  if (service.has_data() || service.has_bindings() || service.terms.job)
    status.index = instance.index;
  for (const Companion* const one : companions_of(version->task))
    status.companions.push_back(one->name);
  return status;
}

// Returns a text that says what the service is doing, such as `1 of 3 replaced`. Problems and waits
// are reported separately, as conditions.
std::string activity_of(const State& state, const Service& service,
                        const std::vector<Condition>& conditions) {
  if (state.held) return conditions.empty() ? "as stored" : "";
  if (service.adopted) return "";
  if (keeps_data(service) && remembers_folders(service)) {
    return "its folder is on " + service.path_home.hostname +
           ", and it is always placed there until you run `meseta data forget " + service.name +
           "`";
  }
  if (keeps_data(service) && !has_transfers(service))
    return "its data is kept until `meseta data delete " + service.name + "`";
  if (service.removed) return "";
  if (const std::uint32_t count = finished_count(service);
      count > 0 && count < service.terms.instances)
    return std::to_string(count) + " finished";
  if (service.job.follows && service.stage == Service::Stage::Done) return following_text(service);
  const auto holds_up = [](const Condition& one) {
    return traits_of(one.kind).severity != kWarningSeverity &&
           one.kind != ConditionKind::CheckPending && one.kind != ConditionKind::Suspect;
  };
  if (service.terms.job || service.stage != Service::Stage::Rolling || !service.stable ||
      std::ranges::any_of(conditions, holds_up))
    return "";
  if (service.canaries() > 0) return "starts its canary";
  const auto replaced =
      std::count_if(service.instances.begin(), service.instances.end(),
                    [&](const Instance& one) { return is_acceptable(service, one) && one.proven; });
  return std::to_string(replaced) + " of " + std::to_string(service.terms.instances) + " replaced";
}

// Returns true if the service waits for a service that only a user can repair or promote, or for
// the first scheduled run of a job.
bool is_blocked(const State& state, const Service& service) {
  const Service* const awaited = blocker_of(state, service);
  return awaited != nullptr &&
         (awaited->stage == Service::Stage::Stopped || awaits_first_run(awaited) ||
          (awaited->stage == Service::Stage::Done && has_finished_unhealthy(*awaited)) ||
          (awaited->canaries() > 0 && is_complete(*awaited)));
}

}  // namespace

bool is_settled(const State& state, const Service& service) {
  if (has_transfers(service)) return false;
  if (service.removed) return keeps_data(service);
  if (service.stage == Service::Stage::Waiting) {
    return is_blocked(state, service) && (!service.stable || is_complete(service));
  }
  if (service.terms.job) {
    return launchable_runs(service) == 0 &&
           std::all_of(service.instances.begin(), service.instances.end(),
                       [](const Instance& run) { return run.is_running(); });
  }
  return (service.stage != Service::Stage::Rolling || service.canaries() > 0) &&
         is_complete(service);
}

ServiceStatus status_of(const State& state, const Service& service) {
  std::vector<Condition> conditions = conditions_of(state, service);
  ServiceStatus status{
      .name = service.name,
      .job = service.terms.job,
      .state = state_word(state, service),
      .version = service.target.number,
      .wanted = service.terms.instances,
      .detail = joined(run_progress(service), activity_of(state, service, conditions)),
      .settled = !state.held && is_settled(state, service),
      .failed = service.stage == Service::Stage::Stopped || service.undone != 0,
      .next_run = next_run(service),
      .waiting = service.unplaced,
      .role = service.target.task.role,
      .resources = meseta::to_string(resources_of(service.target.task)),
      .volumes = volumes_of(service),
      .history = history_of(service),
      .runs = service.job.runs,
      .at_least = service.terms.at_least,
      .journal = shown_journal(service),
      .transfers = has_transfers(service),
      .transfer_failure = service.transfer_failure,
      .folders = folders_of(state, service),
      .project = service.project,
      .published = service.terms.published};
  if (are_all_internal(service.terms.networks)) status.published.clear();
  if (service.adopted) {
    for (const Instance& one : service.instances)
      status.version = std::max(status.version, one.version);
  }
  for (Condition& one : conditions) {
    const ConditionStatus& shown = status.conditions.emplace_back(status_of(std::move(one)));
    if (shown.in_detail) status.detail = joined(status.detail, to_string(shown));
  }
  for (const Instance& instance : service.instances) {
    if (instance.listed() && !instance.unknown && !instance.ended) ++status.healthy;
    if (instance.live() && instance.proven && instance.version == status.version) ++status.updated;
    status.instances.push_back(instance_status(service, instance));
  }
  return status;
}

std::string to_string(const ServiceStatus& status) {
  std::string line = status.name + ": " + status.state;
  if (!status.job && status.state == "finished") {
    line += ", version " + std::to_string(status.version);
  } else if (!status.job) {
    line += ", version " + std::to_string(status.version) + ", " + std::to_string(status.healthy) +
            "/" + std::to_string(status.wanted) + " healthy";
  }
  return status.detail.empty() ? line : line + "; " + status.detail;
}

}  // namespace meseta::services
