#include "services/report/service_conditions.hpp"

#include <algorithm>
#include <utility>

#include "services/network/address_book.hpp"
#include "services/network/port_check.hpp"
#include "services/offers/unfit_reasons.hpp"
#include "services/reconcile/finished_instances.hpp"
#include "services/reconcile/image_checks.hpp"
#include "services/reconcile/suspicion.hpp"
#include "services/report/condition.hpp"
#include "services/rollout.hpp"

namespace meseta::services {

namespace {

using Conditions = std::vector<Condition>;

// Adds a condition if the service is waiting for a dependency. It must be the first condition,
// because commands of earlier releases expect `detail` to begin with `depends on NAME`.
void add_dependency(const State& state, const Service& service, Conditions& all) {
  if (service.stage != Service::Stage::Waiting) return;
  const Service* const awaited = state.awaited_by(service);
  if (awaited == nullptr) return;
  std::string what = "depends on " + awaited->name;
  const Service* const blocker = blocker_of(state, service);
  if (blocker != nullptr && blocker->terms.job && blocker->stage != Service::Stage::Rolling) {
    if (blocker != awaited) what += " and thus on " + blocker->name;
    what += awaits_first_run(blocker) ? ", which has not run yet" : ", which has failed";
  }
  if (awaited->stage == Service::Stage::Done && has_finished_unhealthy(*awaited))
    what += ", which has exited and so is not healthy";
  all.push_back({.kind = ConditionKind::Dependency, .what = what, .subject = awaited->name});
}

void add_failed_update(const Service& service, Conditions& all) {
  if (service.undone != 0) {
    all.push_back({ConditionKind::Failure, "version " + std::to_string(service.undone) +
                                               " was rolled back: " + service.failure});
  } else if (service.stage == Service::Stage::Stopped && !service.failure.empty()) {
    all.push_back({ConditionKind::Failure, service.failure});
  }
}

std::optional<Condition> move_of(const Service& service, const Instance& one) {
  if (one.live() && one.stop_blocked) {
    return Condition{ConditionKind::Move, one.task.str() + " stays on " + one.hostname +
                                              ", as at_least is " +
                                              std::to_string(service.terms.at_least)};
  }
  if (one.is_lost() ? service.terms.job : one.lost_since != kTimeMax) {
    return Condition{ConditionKind::AgentAway, "waits for " + one.task.str() + " on " +
                                                   one.hostname + ", which is unavailable"};
  }
  if (!one.live() || service.terms.job) return std::nullopt;
  const StopReason reason = one.stop_request.reason;
  if (reason == StopReason::Stale)
    return Condition{ConditionKind::Move, "restarts to pick up new addresses"};
  if (reason == StopReason::Drain)
    return Condition{ConditionKind::Move, "leaves " + one.hostname + ", which is being drained"};
  if (reason == StopReason::Maintenance && !service.has_slots())
    return Condition{ConditionKind::Move, "leaves " + one.hostname + " ahead of maintenance"};
  return std::nullopt;
}

void add_moves(const Service& service, Conditions& all) {
  for (const Instance& one : service.instances) {
    auto move = move_of(service, one);
    if (move && !has_condition(all, move->kind)) all.push_back(*std::move(move));
  }
}

std::string capacity_remedy(const Service& service) {
  for (const auto& [name, reason] : service.unfit_reasons) {
    if (!reason.remedy.empty()) return reason.remedy;
  }
  const TaskSpec& task = service.target.task;
  if (task.spread == "hostname" && task.spread_max == 1 && !service.has_data() &&
      service.instances.size() < service.terms.instances &&
      has_unfit_reason(service, UnfitReason::Kind::FullPlace))
    return "`instances: all` runs one instance on each agent";
  const bool replaces = service.stable && service.stage == Service::Stage::Rolling &&
                        !service.has_slots() && !service.stops_first() && service.canaries() == 0 &&
                        service.terms.update.unavailable == 0;
  return replaces ? "update.unavailable lets old instances stop first" : "";
}

// Adds a condition if the offers could not be used. It is left out if a quota is the cause, because
// a quota makes offers smaller than what the agents really have free.
void add_lack_of_capacity(const Service& service, Conditions& all) {
  const bool is_explained = has_condition(all, ConditionKind::Quota) ||
                            (has_condition(all, ConditionKind::NoAbleAgent) &&
                             has_unfit_reason(service, UnfitReason::Kind::Ability));
  if (service.obstacle.empty() || is_explained || service.progress.awaits_limits) return;
  const auto is_unable = [](const auto& one) {
    return one.second.kind == UnfitReason::Kind::Ability;
  };
  const bool lacks_ability =
      !service.unfit_reasons.empty() && std::ranges::all_of(service.unfit_reasons, is_unable);
  if (lacks_ability)
    std::erase_if(all, [](const Condition& one) { return one.kind == ConditionKind::AgentRoom; });
  all.push_back({ConditionKind::NoRoom,
                 (lacks_ability ? "no suitable agent: " : "no room: ") + service.obstacle,
                 capacity_remedy(service)});
}

std::string and_more_instances(std::ptrdiff_t count) {
  if (count <= 1) return "";
  return " (and " + std::to_string(count - 1) +
         (count == 2 ? " more instance)" : " more instances)");
}

// Adds a condition about failing health checks. An agent counts no failures until the first check
// has passed or `grace` has ended, so a failure before then is reported as pending.
void add_checks(const Service& service, Conditions& all) {
  for (const Instance& one : service.instances) {
    if (std::string advice = port_advice(service, one); !advice.empty())
      return all.push_back({ConditionKind::CheckPending, std::move(advice)});
  }
  const auto fails = [](const Instance& one) {
    return one.live() && (one.failed_checks > 0 || (!one.healthy && !one.check_failure.empty()));
  };
  const Instance* worst = nullptr;
  for (const Instance& one : service.instances) {
    if (fails(one) && (worst == nullptr || (worst->failed_checks == 0 && one.failed_checks > 0)))
      worst = &one;
  }
  const auto is_undecided = [&](const Instance& one) {
    return one.is_running() && !one.healthy && is_checked_by_image(service, one);
  };
  // Wait for `has_started` before reporting this, because an agent needs a moment to report that an
  // image has no HEALTHCHECK.
  if (worst == nullptr && service.progress.has_started &&
      std::ranges::any_of(service.instances, is_undecided))
    all.push_back({ConditionKind::CheckPending, "waits until the HEALTHCHECK of its image passes"});
  if (worst == nullptr) return;
  // Add nothing if the condition for the failed update already has the same text.
  if (has_condition(all, ConditionKind::Failure) && worst->check_failure == service.failure &&
      is_checked_by_image(service, *worst))
    return;
  all.push_back(
      {worst->failed_checks > 0 ? ConditionKind::CheckFailed : ConditionKind::CheckPending,
       worst->task.str() + ": " +
           (worst->check_failure.empty() ? "the health check failed" : worst->check_failure) +
           and_more_instances(std::ranges::count_if(service.instances, fails)),
       unmapped_port_remedy(service, *worst)});
}

void add_volume_problems(const Service& service, Conditions& all) {
  for (const DataVolume& one : service.volumes) {
    if (one.growth_failure.empty() || one.megabytes >= service.target.task.data.megabytes) continue;
    all.push_back({ConditionKind::VolumeNotGrown, "volume " + std::to_string(one.index) +
                                                      " has not grown: " + one.growth_failure});
    break;
  }
  const auto copy =
      std::ranges::find(service.copies, DataVolume::Phase::Deleting, &DataVolume::phase);
  if (copy == service.copies.end()) return;
  const std::string& why = copy->erase_failure.empty() ? copy->refusal : copy->erase_failure;
  all.push_back({.kind = ConditionKind::Volume,
                 .what = "deletes a copy on " + copy->hostname + (why.empty() ? "" : ": " + why),
                 .subject = copy->id});
}

// Adds a condition if the job has missed a scheduled run. The condition lasts only until the next
// run begins.
void add_missed_run(const Service& job, Conditions& all) {
  const std::vector<JobRun>& runs = job.job.runs;
  const auto last =
      std::find_if(runs.rbegin(), runs.rend(), [](auto& run) { return run.missed(); });
  if (last == runs.rend() || runs.back().began > last->ended) return;
  all.push_back({ConditionKind::MissedRun, "missed " + std::to_string(last->instances) +
                                               (last->instances == 1 ? " run: " : " runs: ") +
                                               last->failure});
}

void add_unconfirmed(const Service& service, Conditions& all) {
  if (service.terms.job || std::ranges::any_of(service.instances, &Instance::listed)) return;
  const auto is_starting = [&](const Instance& one) {
    return !one.proven && one.is_running() && is_checked_by_image(service, one);
  };
  if (std::ranges::any_of(service.instances, is_starting)) return;
  if (const std::size_t count = listed_addresses(service).size(); count > 0)
    all.push_back({ConditionKind::Unconfirmed, std::to_string(count) + " listed as unconfirmed"});
}

void add_ignored_fields(const Service& service, Conditions& all) {
  const auto is_warned = [](const Instance& one) { return one.live() && !one.warning.empty(); };
  const auto first = std::ranges::find_if(service.instances, is_warned);
  if (first == service.instances.end()) return;
  all.push_back({ConditionKind::FieldIgnored,
                 "the agent on " + first->hostname + " warns: " + first->warning +
                     and_more_instances(std::ranges::count_if(service.instances, is_warned))});
}

// Adds the conditions that say why the service does not have the instances that it should have.
void add_wait_reasons(const State& state, const Service& service, Conditions& all) {
  add_dependency(state, service, all);
  add_failed_update(service, all);
  if (service.canaries() > 0 && is_complete(service))
    all.push_back({ConditionKind::Promotion, "waits for `meseta promote " + service.name + "`"});
  add_moves(service, all);
  all.insert(all.end(), service.waits.begin(), service.waits.end());
  all.insert(all.end(), service.findings.begin(), service.findings.end());
  add_lack_of_capacity(service, all);
  if (service.terms.everywhere && service.stage != Service::Stage::Waiting &&
      service.terms.instances == 0 && !has_condition(all, ConditionKind::AgentSearch))
    all.push_back({ConditionKind::NoMatchingAgent, "no agent matches"});
  if (!service.failure.empty() && !has_condition(all, ConditionKind::Failure) &&
      (service.terms.job || !is_complete(service)))
    all.push_back({ConditionKind::Failure, "latest failure: " + service.failure});
  add_checks(service, all);
  // Show the warning about an old image only after an instance has run. Before that, it is unknown
  // whether the agent has any image at all.
  const bool has_run = service.stage == Service::Stage::Done ||
                       std::ranges::any_of(service.instances, &Instance::has_run);
  if (has_run && !service.pull_warning.empty())
    all.push_back({ConditionKind::OldImage, service.pull_warning});
}

}  // namespace

const Service* blocker_of(const State& state, const Service& service) {
  const Service* awaited = &service;
  while (awaited != nullptr && awaited->stage == Service::Stage::Waiting) {
    awaited = state.awaited_by(*awaited);
  }
  return awaited == &service ? nullptr : awaited;
}

bool awaits_first_run(const Service* job) {
  return job != nullptr && job->job.awaits_first_run && job->stage == Service::Stage::Done;
}

std::vector<Condition> conditions_of(const State& state, const Service& service) {
  if (state.held) return service.waits;
  Conditions all;
  if (service.adopted) {
    all.push_back({ConditionKind::Adopted,
                   "keeps the instances that were running at the restore, and launches nothing "
                   "until `meseta up`"});
    add_checks(service, all);
  } else if (service.removed) {
    all = service.waits;
  } else {
    add_wait_reasons(state, service, all);
  }
  add_volume_problems(service, all);
  if (service.removed) return all;
  add_missed_run(service, all);
  add_unconfirmed(service, all);
  if (std::string what = suspicion_text(service); !what.empty())
    all.push_back({ConditionKind::Suspect, std::move(what)});
  if (!service.preemption.empty()) all.push_back({ConditionKind::Preempted, service.preemption});
  add_ignored_fields(service, all);
  for (const auto& [text, until] : service.notices) all.push_back({ConditionKind::Notice, text});
  return all;
}

}  // namespace meseta::services
