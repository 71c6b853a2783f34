// This file has what ServicesPolicy does when a task has ended, or when the task's agent is
// unreachable.
#include <algorithm>
#include <functional>
#include <utility>

#include "engine/base/check.hpp"
#include "engine/base/probe.hpp"
#include "services/data/data_copies.hpp"
#include "services/data/data_mover.hpp"
#include "services/data/data_offers.hpp"
#include "services/history/journal_notes.hpp"
#include "services/job_runs.hpp"
#include "services/offers/agent_roster.hpp"
#include "services/policy.hpp"
#include "services/reconcile/end_cause.hpp"
#include "services/reconcile/finished_instances.hpp"
#include "services/reconcile/image_pulls.hpp"
#include "services/reconcile/registry_logins.hpp"
#include "services/reconcile/suspicion.hpp"

namespace meseta::services {

namespace {

// Returns true if the launch failed before any program of the instance ran. For a job this depends
// on which task failed, because a step may have done its work before a later task of the group
// failed to launch.
bool never_started(const Service& service, const Instance& ended, const StatusUpdate& status) {
  if (status.reason != StatusReason::ContainerLaunchFailed || ended.started) return false;
  const Version* const version = service.version(ended.version);
  if (!service.terms.job || version == nullptr) return true;
  const TaskSpec& task = version->task;
  const auto has_failed = [&](const Companion& one) {
    return status.task.view() == ended.task.str() + "." + one.name;
  };
  return task.before.empty() || has_failed(task.before.front()) ||
         std::any_of(task.sidecars.begin(), task.sidecars.end(),
                     [&](const Companion& one) { return one.before_steps && has_failed(one); });
}

// Returns true if a stopping instance on an unreachable agent must be kept until its end is
// reported, because its replacement must not start while it may still run. A service with data does
// not need this, because its volume is not offered while it is in use.
bool needs_confirmed_end(const Service& service, const Instance& instance,
                         const StatusUpdate& status) {
  return !is_terminal(status.state) && instance.is_stopping() && !instance.is_abandoned() &&
         service.stops_first() && !service.has_data() && !service.removed;
}

StatusUpdate as_failed_check(StatusUpdate status) {
  status.details = make_ref(StatusDetails{.healthy = false});
  return status;
}

// Returns true if the update reports the normal end of a step or a sidecar, after which the other
// tasks of the group keep running.
bool is_companion_done(const Service& service, const Instance& instance,
                       const StatusUpdate& status) {
  const Version* const version = service.version(instance.version);
  if (status.task == instance.task || version == nullptr) return false;
  const std::string_view name = status.task.view().substr(instance.task.size() + 1);
  const auto& steps = version->task.before;
  const bool may_end =
      service.terms.job || std::any_of(steps.begin(), steps.end(),
                                       [&](const Companion& step) { return step.name == name; });
  // A master that has forgotten a finished task reports that task as gone.
  return may_end && (status.state == TaskState::Finished || status.state == TaskState::Gone);
}

}  // namespace

void ServicesPolicy::on_absent_task(Service& service, Instance& instance,
                                    const StatusUpdate& status, Time now) {
  CHECK(!is_present(status.state));
  if (is_terminal(status.state)) {
    // When a lost instance of a job reports its end, its agent is reachable again, and the end
    // counts as the instance's result.
    if (service.terms.job) instance.note_reachable();
    if (instance.unhealthy && instance.task == status.task && status.state == TaskState::Killed)
      instance.end = as_failed_check(status);
  }
  if (!instance.members.empty()) return on_member_absent(service, instance, status, now);
  if (instance.task != status.task) return;
  if (!instance.end) return on_absent(service, instance, status, now);
  on_end(service, instance, StatusUpdate(*instance.end),
         instance.live() || is_terminal(status.state), now);
}

// Handles the end or loss of one task of a task group. The instance has ended when all of its tasks
// have ended, and the first failure among the tasks is the cause.
void ServicesPolicy::on_member_absent(Service& service, Instance& instance,
                                      const StatusUpdate& status, Time now) {
  if (!is_terminal(status.state) && !instance.is_stopping()) {
    if (status.task == instance.task) on_absent(service, instance, status, now);
    return;
  }
  if (needs_confirmed_end(service, instance, status))
    return on_absent(service, instance, status, now);
  if (std::erase(instance.members, status.task) == 0) return;
  // The main task has ended, so the next step kills the sidecars.
  if (status.task == instance.task) instance.kill_at = kTimeMax;
  if (!is_companion_done(service, instance, status)) {
    if (instance.live() || (instance.end && !is_failure(*instance.end) && is_failure(status))) {
      instance.end = status;
      if (status.task != instance.task)
        instance.end->message = Text(status.task.str() + ": " + reason_in(status));
    }
    if (!instance.is_stopping()) instance.stop();
  }
  if (!instance.members.empty()) return;
  if (!instance.end) return on_absent(service, instance, status, now);
  on_end(service, instance, StatusUpdate(*instance.end), true, now);
}

void ServicesPolicy::on_absent(Service& service, Instance& instance, const StatusUpdate& status,
                               Time now) {
  const bool is_lost = !is_terminal(status.state) && !instance.is_stopping();
  if (is_lost || needs_confirmed_end(service, instance, status)) {
    agents_->note_failed(instance.agent);
    instance.lost_since = std::min(instance.lost_since, now);
    instance.unknown = false;
    if (service.terms.job || service.stops_first()) schedule_unconfirmed_check(now);
    if (!is_lost) return;
    if (!instance.is_lost()) {
      PROBE("services: an instance is lost");
      note_event(service, {.kind = "move",
                           .text = "an instance on " + instance.hostname +
                                   (status.state == TaskState::Unreachable
                                        ? " is lost, as its agent is unreachable"
                                        : " is lost"),
                           .at = host_->wall_time(now)});
    }
    return instance.note_lost();
  }
  on_end(service, instance, status, instance.live(), now);
}

// Jobs and services with slots erase the ended instance at once, because their rules depend on
// positions in the list. The last element is never left as a placeholder, because it stands for the
// latest launch.
void ServicesPolicy::leave_gap(Service& service, const Instance& instance) {
  std::vector<Instance>& all = service.instances;
  const auto place = all.begin() + (&instance - all.data());
  *place = {.task = instance.task, .phase = Instance::Phase::Stopping, .is_gap = true};
  while (!all.empty() && all.back().is_gap) all.pop_back();
  if (service.terms.job || service.has_slots()) {
    std::erase_if(all, std::mem_fn(&Instance::is_gap));
  } else {
    has_gaps_ = true;
  }
}

void ServicesPolicy::close_gaps() const {
  if (!std::exchange(has_gaps_, false)) return;
  for (Service& service : state_.services) {
    // Only a service that touch() has marked after a status update can contain placeholders.
    if (service.due.ns == INT64_MIN)
      std::erase_if(service.instances, std::mem_fn(&Instance::is_gap));
  }
}

void ServicesPolicy::on_end(Service& service, const Instance& instance, const StatusUpdate& status,
                            bool counts, Time now) {
  const Instance ended = instance;
  leave_gap(service, instance);
  const Time wall = host_->wall_time(now);
  const bool is_preempted = status.reason == StatusReason::ContainerPreempted;
  if (is_preempted || (ended.stop_request.reason == StopReason::Drain ||
                       ended.stop_request.reason == StopReason::Maintenance ||
                       status.reason == StatusReason::AgentDraining)) {
    note_event(service, {.kind = "move",
                         .text = "an instance left " + ended.hostname +
                                 (is_preempted ? ": " + reason_in(status)
                                  : ended.stop_request.reason == StopReason::Maintenance
                                      ? " ahead of maintenance"
                                      : ", which is drained"),
                         .at = wall});
  }
  if (is_preempted || !counts) return;
  EndCause cause = cause_of_end(ended, status);
  advise_on_login(service, owner_.in_cluster, cause);
  if (adapt_launch(service, ended, cause)) {
    if (DataVolume* const volume = volume_of(service, ended.index))
      volume->unused = ended.first_on_volume;
    return;
  }
  if (note_finish(service, ended, status)) return note_end(service, ended, cause, false, wall);
  std::string& why = cause.text;
  if (service.terms.may_finish && !ended.may_finish && status.state == TaskState::Finished)
    why +=
        ", but the way it was launched makes it impossible to tell whether it exited by itself or "
        "was stopped";
  if (ended.image_user && status.reason == StatusReason::TaskUnauthorized) {
    why += ", which is needed to run as the image's user; set `user` in the file";
  }
  if (cause.kind == EndCause::Kind::NoGroups) {
    why = "sidecars and steps need a newer agent than the one on " + ended.hostname;
  }
  if (status.reason != StatusReason::AgentDraining) {
    const bool has_finished = service.terms.job && status.state == TaskState::Finished;
    note_end(service, ended, cause, !has_finished, wall);
  }
  if (never_started(service, ended, status)) {
    if (ended.first_on_volume) {
      const auto is_other = [&](AgentId agent) { return agent != ended.agent; };
      abandon_unused_volume(service, ended,
                            !agents_->has_agent_list() ||
                                std::ranges::any_of(agents_->matching(service, now), is_other));
    }
    const DataVolume* const volume = volume_of(service, ended.index);
    if (volume != nullptr && owner_.in_cluster && transfer_of(service, ended.index) == nullptr)
      mover_->query_volume(*volume, now);
    return note_failed_launch(service, ended, std::move(why), now);
  }
  if (is_failure(status) && !(service.terms.job && status.state == TaskState::Finished)) {
    note_failed_program(service, ended, now);
  }
  if (service.terms.job) {
    const bool drained =
        (status.reason == StatusReason::AgentDraining && status.state != TaskState::Finished) ||
        (ended.stop_request.overdue && status.state == TaskState::Killed);
    if (drained && owner_.in_cluster) return;
    note_run_end(service, ended, status.state, std::move(why), now);
  } else if (is_failure(status)) {
    note_failure(service, ended.version, std::move(why), now);
  }
}

bool ServicesPolicy::adapt_launch(Service& service, const Instance& ended, const EndCause& cause) {
  const Version* const version = launched_version(service);
  const TaskSpec& task = version != nullptr ? version->task : service.target.task;
  if (cause.kind == EndCause::Kind::NoDocker) {
    if (!ended.docker || task.containerizer != TaskSpec::Containerizer::Any) return false;
    without_docker_.insert(ended.agent);
    return true;
  }
  if (!cause.at_launch) return false;
  if (cause.kind == EndCause::Kind::NoRoot) {
    without_root_.insert(ended.agent);
    return true;
  }
  return try_pull_fallback(service, ended, cause);
}

}  // namespace meseta::services
