// This file has the step of ServicesPolicy, which advances each service and then answers the
// offers.
#include <algorithm>
#include <cstdlib>
#include <utility>

#include "engine/base/check.hpp"
#include "services/abilities/cluster_findings.hpp"
#include "services/abilities/needs.hpp"
#include "services/data/bindings.hpp"
#include "services/data/data_copies.hpp"
#include "services/data/data_mover.hpp"
#include "services/data/data_offers.hpp"
#include "services/data/host_paths.hpp"
#include "services/data/shared_data.hpp"
#include "services/dependency_graph.hpp"
#include "services/history/journal_notes.hpp"
#include "services/job_runs.hpp"
#include "services/network/address_book.hpp"
#include "services/network/address_pool.hpp"
#include "services/network/network_entry.hpp"
#include "services/offers/agent_roster.hpp"
#include "services/offers/agent_rules.hpp"
#include "services/offers/unfit_reasons.hpp"
#include "services/policy.hpp"
#include "services/reconcile/image_checks.hpp"
#include "services/reconcile/ordering.hpp"
#include "services/reconcile/reconciler.hpp"
#include "services/reconcile/stop_reasons.hpp"
#include "services/reconcile/suspicion.hpp"
#include "services/report/condition.hpp"

namespace meseta::services {

namespace {

// The interval at which a kill is sent again, because the master does not repeat a kill that was
// lost.
constexpr Duration kKillRetryInterval = seconds(30);
constexpr Duration kFollowersInterval = seconds(1);
constexpr Duration kRulesCheckInterval = seconds(5);
constexpr Duration kClockJumpMin = milliseconds(100);

// Sends the kills that are due, and returns when the next kill must be repeated. The main program
// is killed before its sidecars, because it may need them until it has ended.
Time send_kills(Service& service, Time now, Calls& calls) {
  Time next = kTimeMax;
  for (Instance& instance : service.instances) {
    if (!instance.is_to_be_killed()) continue;
    if (instance.kill_at == kTimeMax || now >= instance.kill_at) {
      const std::vector<Text>& members = instance.members;
      if (members.empty() || std::count(members.begin(), members.end(), instance.task) > 0) {
        calls.kill(instance.task, instance.agent);
      } else {
        for (const Text& member : members) calls.kill(member, instance.agent);
      }
      instance.kill_at = now + kKillRetryInterval;
    }
    next = std::min(next, instance.kill_at);
  }
  return next;
}

// Marks an update as stalled once it has done nothing but wait for offers for kStall. Returns the
// time at which the service must be checked again.
Time watch_stall(Service& service, Time now) {
  constexpr Duration kStall = seconds(10);
  const auto moves = [](const Instance& one) {
    return one.draining || (one.live() && !one.proven) ||
           (one.is_stopping() && one.lost_since == kTimeMax);
  };
  const bool waits = service.stage == Service::Stage::Rolling && service.stable &&
                     !service.terms.job && service.unplaced > 0 &&
                     std::none_of(service.instances.begin(), service.instances.end(), moves);
  Progress& progress = service.progress;
  progress.stalled_since = waits ? std::min(progress.stalled_since, now) : kTimeMax;
  const Time due = waits ? progress.stalled_since + kStall : kTimeMax;
  // Request another step at once, because a service that was already handled in this step may be
  // waiting for this service.
  if (!std::exchange(progress.stalled, now >= due) && progress.stalled) return now;
  return progress.stalled ? kTimeMax : due;
}

// Fails a stalled update that has already stopped instances, if some agent was rejected for lacking
// an ability and no agent takes the new version. This cannot be known in advance: only the offers
// show that the able agents are full or excluded by constraints. The update fails as it would after
// failed launches, so that the stopped instances are started again. Returns true if the update was
// failed.
bool fail_update_without_agent(Service& service, Time now) {
  if (!service.progress.stalled || service.terms.everywhere ||
      !has_unfit_reason(service, UnfitReason::Kind::Ability) ||
      launched_version(service) != &service.target ||
      service.stable->number == service.target.number ||
      std::ranges::count_if(service.instances, &Instance::live) >= service.terms.instances)
    return false;
  service.failures = std::max(service.failures + 1, service.terms.update.failures_max) - 1;
  note_failure(service, service.target.number, "no agent can accept it: " + service.obstacle, now);
  clear_unfit_reasons(service);
  return true;
}

bool awaits_listings(const Service& service) {
  return std::any_of(service.instances.begin(), service.instances.end(),
                     [](const Instance& one) { return one.draining && one.kill_at == kTimeMax; });
}

// Returns true if the service waits for the listings to be updated, for other services that need it
// to stop first, or for an unknown instance to end.
bool waits_for_others(const Service& service) {
  const auto leaves = [](const Instance& one) {
    return one.stop_request.reason == StopReason::Drain;
  };
  return awaits_listings(service) || (service.removed && !service.instances.empty()) ||
         has_condition(service.waits, ConditionKind::UnknownInstance) ||
         (service.has_slots() &&
          std::any_of(service.instances.begin(), service.instances.end(), leaves));
}

}  // namespace

struct ServicesPolicy::OwnPool final : AddressPool::Users {
  OwnPool(const State& own, Time wall)
      : state(own), pool({}, static_cast<std::uint64_t>(wall.ns), *this) {}
  void mark_all(AddressPool& marked) const override { marked.mark(state); }

  const State& state;
  AddressPool pool;
};

AddressPool& ServicesPolicy::address_pool(Time now) {
  if (AddressPool* const shared = host_->address_pool()) return *shared;
  if (!own_pool_) own_pool_ = std::make_shared<OwnPool>(state_, host_->wall_time(now));
  return own_pool_->pool;
}

// Returns the services that this step must handle. Services with slots come first, because they
// cannot choose their agents. Within each of the two groups, higher priorities come first.
std::vector<Service*> ServicesPolicy::due_services(Time now) {
  if (std::exchange(state_.edited, false)) {
    AddressPool& pool = address_pool(now);
    pool.mark(state_);  // The change may have adopted instances that already have addresses.
    for (Service& service : state_.services) static_cast<void>(pool.assign_addresses(service));
    addresses_->rebuild(state_);
    touch_all();
  }
  const Duration offset = host_->wall_time(now) - now;
  if (std::abs((offset - wall_offset_).ns) >= kClockJumpMin.ns) {
    wall_offset_ = offset;
    touch_all();
  }
  std::vector<Service*> due;
  bool searches = false;
  for (Service& service : state_.services) {
    searches = searches || service.terms.everywhere;
    if (service.due <= now) publish(service);
    if (service.due <= now && rules_) rules_->recount(service);
  }
  agents_->set_collecting(searches, now);
  const std::set<std::string> keepers = offers_.services_with_kept();
  for (Service& service : state_.services) {
    if (service.runs_every_step || service.due <= now || keepers.contains(service.name))
      due.push_back(&service);
  }
  const auto rank = [](const Service* one) {
    return std::pair(one->has_slots(), one->target.task.priority.value_or(0));
  };
  std::stable_sort(due.begin(), due.end(), [&](auto* a, auto* b) { return rank(a) > rank(b); });
  return due;
}

void ServicesPolicy::publish(const Service& service) {
  for (const std::string& name : addresses_->update(service)) {
    if (Service* const user = state_.find(name)) touch(*user);
  }
}

// Declares the services to the master if they have changed. A master that does not preempt is told
// only about services that need something from it: services with `at_least`, and services whose
// released resources it must keep for them.
void ServicesPolicy::declare_services(Calls& calls) {
  if (!std::exchange(declaration_due_, false) || !owner_.in_cluster) return;
  std::vector<DeclaredService> all;
  for (const Service& service : state_.services) {
    const Terms& terms = service.terms;
    if (terms.job || service.removed) continue;
    DeclaredService declared{.name = Text(service.name),
                             .at_least = terms.at_least,
                             .keeps_room = service.has_slots() || service.stops_first()};
    if (host_->master_preempts() && !terms.everywhere) declared.instances = terms.instances;
    if (host_->master_preempts() || declared.at_least > 0 || declared.keeps_room)
      all.push_back(std::move(declared));
  }
  enforces_drains_ =
      std::any_of(all.begin(), all.end(), [](auto& one) { return one.at_least > 0; });
  if (std::exchange(declared_, all) != all) calls.declare({std::move(all)});
}

void ServicesPolicy::kill_unwanted_strays(Calls& calls) {
  for (auto& [task, stray] : state_.strays) {
    if (std::exchange(stray.unwanted, false)) calls.kill(task, stray.agent);
  }
}

OfferRequests::Need ServicesPolicy::use_offers(Service& service, Time now, Calls& calls) {
  offers_.set_prerequisites(offers_.size() == 0 ? std::vector<OfferPool::Prerequisite>()
                                                : prerequisites_of(state_, service));
  if (has_transfers(service)) confine_move(service, now);
  if (has_transfers(service) && mover_->advance(state_, service, *data_, offers_, now)) {
    for (Service& one : state_.services) {
      if (&one == &service || shares_with(one, service.name)) touch(one);
    }
  }
  OfferRequests::Need need =
      service.has_slots() ? fill_slots(service, now) : fill_free_slots(service, now);
  if (!service.has_slots() && service.stops_first())
    offers_.hold_kept_offers(service, [&](AgentId) { return launchable(service) > 0; });
  if (advance_prefetches(service, now, calls)) {
    need.all_offer_roles.push_back(service.target.task.role);
    ++need.scan_needs;
  }
  return need;
}

Time ServicesPolicy::step(Time now, Calls& calls) {
  declaration_due_ = declaration_due_ || state_.edited;
  declare_services(calls);
  if (state_.held) return step_while_held(now, calls);
  for (const auto& [task, status] : std::exchange(deferred_, {})) update(status, now, calls);
  close_gaps();
  Time next = check_unconfirmed(now, calls);
  close_gaps();
  needed_by_ = needed_by_stopping(state_);
  if (owner_.in_cluster) offers_.set_horizon(host_->wall_time(now) + AgentRoster::kMaintenanceLead);
  offers_.set_failing_agents(failing_agents(state_));
  std::vector<OfferRequests::Need> needs;
  bool needs_new_ones = false;
  for (Service* const due : due_services(now)) {
    CHECK(!has_gaps_);
    Service& service = *due;
    service.revision = ++revisions_;
    service.waits.clear();
    service.due = advance(service, now, calls);
    if (now < service.backoff.until()) service.due = std::min(service.due, service.backoff.until());
    OfferRequests::Need need = use_offers(service, now, calls);
    if (rules_) rules_->recount(service);
    const bool asks = need.missing > 0 || !need.all_offer_roles.empty();
    // The placement rules depend on the tasks of other frameworks, and no event reports those. So a
    // waiting service is checked regularly.
    if (asks && rules_) service.due = std::min(service.due, now + kRulesCheckInterval);
    const bool more =
        std::exchange(service.unplaced, need.missing) < need.missing && service.has_slots();
    needs_new_ones = (!std::exchange(service.asked, asks) && asks) || more || needs_new_ones;
    if (asks) needs.push_back(std::move(need));
    update_findings(service, now);
    service.due = std::min({service.due, watch_stall(service, now), paths_->next_check(service)});
    if (fail_update_without_agent(service, now)) service.due = now;
    service.runs_every_step =
        asks || service.stage == Service::Stage::Waiting || waits_for_others(service);
    publish(service);
  }
  kill_unwanted_strays(calls);
  agents_->accept_inverse_offers(state_, calls);
  for (const Service& service : state_.services) next = std::min(next, service.due);
  // Suppress offers before answering them, so that the declined resources are not offered again.
  if (needs.empty()) calls.suppress();
  const bool used = offers_.has_copies();
  next = std::min(next, offers_.answer(calls, now));
  const bool revives = host_->master_preempts()
                           ? requests_.ask_with_preemption(state_.roles(), needs, used, now, calls)
                           : requests_.ask(needs, used, now, calls);
  const bool suits_others = std::exchange(revival_due_, false) && !needs.empty();
  if (revives || needs_new_ones || suits_others) calls.revive();
  return std::min(next, requests_.next());
}

std::optional<Condition> ServicesPolicy::missing_ability(const Service& service,
                                                         const ClusterAbilities& cluster) const {
  if (auto missing = find_missing_ability(service, cluster);
      missing || !service.has_slots() || service.removed)
    return missing;
  return find_unfit_bound_agent(service, cluster, [&](AgentId agent) {
    return agents_->may_match(agent, service.target.task.constraints);
  });
}

bool ServicesPolicy::update_awaits_abilities(const Service& service) const {
  const ClusterAbilities* const cluster = host_->abilities();
  if (cluster == nullptr || service.terms.job || service.removed ||
      std::ranges::none_of(service.instances, &Instance::live))
    return false;
  return cluster->is_awaited ? has_essential_needs(service, service.target.task)
                             : missing_ability(service, *cluster).has_value();
}

void ServicesPolicy::update_findings(Service& service, Time now) const {
  std::vector<Condition>& all = service.findings;
  all.clear();
  if (const ClusterAbilities* const cluster = host_->abilities()) {
    all = find_unenforced_limits(service, *cluster);
    if (auto unchecked = find_unchecked_image(service)) all.push_back(*std::move(unchecked));
    if (auto missing = missing_ability(service, *cluster))
      all.insert(all.begin(), *std::move(missing));
  }
  if (const auto* const quotas = host_->quota_limits()) {
    if (auto exceeded = find_blocking_limit(service, *quotas, host_->owner()))
      all.push_back(*std::move(exceeded));
    update_limits_wait(service, *quotas, host_->owner(), now);
  }
  if (host_->abilities() != nullptr) {
    if (auto unoffered = check_missing_offers(service, now)) all.push_back(*std::move(unoffered));
  }
  for (const std::string& warning : service.terms.warnings) {
    if (!service.removed) all.push_back({.kind = ConditionKind::MayNotWork, .what = warning});
  }
  if (service.target.task.priority.value_or(0) > 0 && !host_->master_preempts()) {
    all.push_back({ConditionKind::NoEffect,
                   "its `priority` cannot preempt other tasks, as preemption is off on the master",
                   "start the masters with --preemption", "priority"});
  }
}

Time ServicesPolicy::advance(Service& service, Time now, Calls& calls) {
  if (service.terms.job) record_run(service, host_->wall_time(now));
  const Time noticed = update_path_home(service, now);
  if (service.stage == Service::Stage::Waiting && state_.awaited_by(service) == nullptr &&
      !update_awaits_abilities(service) && !update_awaits_paths(service, now)) {
    service.stage = Service::Stage::Rolling;
  }
  const Service::Stage before = service.stage;
  const Time judged = update_suspects(service, now);
  const Time next = service.terms.job ? advance_runs(service, now) : advance_service(service, now);
  const Time repeat = send_kills(service, now, calls);
  note_outcome_event(service, host_->wall_time(now));
  // After a change of stage, request another step at once. A service that was already handled in
  // this step may be waiting for this service.
  return service.stage != before ? now : std::min({judged, next, repeat, noticed});
}

// Advances a job, and returns when it must be advanced again. A scheduled run is postponed while
// jobs that follow this job are still working on the results of the previous run.
Time ServicesPolicy::advance_runs(Service& job, Time now) {
  const Time wall = host_->wall_time(now);
  const Time late = enforces_drains_ ? update_stop_requests(job, {*agents_, wall, true}) : kTimeMax;
  const Time reconciled = reconcile(job, {.now = now});
  const bool rests = job.stage == Service::Stage::Done || job.stage == Service::Stage::Stopped;
  if (rests && !job.removed && next_run(job) <= wall) {
    const std::vector<Service*> followers = followers_of(state_, job);
    if (const Service* const busy = busy_among(state_, followers)) {
      note_wait(job,
                {ConditionKind::NextRun, "its next run waits until " + busy->name + " has ended"});
      miss_earlier_runs(job, wall, busy->name + " had not ended");
      return now + kFollowersInterval;
    }
    for (Service* const follower : followers) {
      follower->aim_at(follower->target);
      touch(*follower);
    }
  }
  const Service* const awaited =
      job.stage == Service::Stage::Waiting ? state_.awaited_by(job) : nullptr;
  const Time due = std::min(late, advance_job(job, wall, awaited));
  return std::min(reconciled, due == kTimeMax ? kTimeMax : now + (due - wall));
}

Publication ServicesPolicy::publication_of(Service& service, Time now, Time& next) {
  if (!awaits_listings(service)) return host_->publication();
  if (const auto [user, until] = addresses_->find_stale_user(state_, service, now); !user.empty()) {
    note_wait(service,
              {ConditionKind::Publication, "waits until " + user + " has the new addresses"});
    next = std::min(next, until);
    return Publication::Pending;
  }
  const auto entry = network_entry_of(owner_.name, service);
  return entry && !host_->is_routed(*entry) ? Publication::Pending : host_->publication();
}

Time ServicesPolicy::advance_service(Service& service, Time now) {
  const Time wall = host_->wall_time(now);
  if (const auto user = needed_by_.find(service.name); user != needed_by_.end()) {
    note_wait(service, {ConditionKind::StopOrder, "stops after " + user->second});
    return kTimeMax;
  }
  if (service.stops_first() || !service.bindings.empty()) reconcile_bindings(service);
  StopFacts facts{.agents = *agents_, .wall = wall, .enforces_drains = enforces_drains_};
  Time next = addresses_->refresh_instances(service, *host_, now, facts.stale);
  if (const Time change = update_stop_requests(service, facts); change != kTimeMax)
    next = std::min(next, now + std::min(change - wall, days(1)));
  const Publication publication = publication_of(service, now, next);
  for (const std::string& name : owners_of(service.target.task)) {
    const Service* const owner = state_.find(name);
    if (owner != nullptr && has_transfers(*owner)) next = std::min(next, now + kFollowersInterval);
  }
  if (const Service* const owner = paused_owner(state_, service)) {
    note_wait(service, {ConditionKind::Transfer,
                        "waits while the data of " + owner->name + " is being copied"});
    return std::min({next, stop_all(service, publication, now), now + kFollowersInterval});
  }
  if (service.terms.everywhere && now < agents_->complete_at() && !service.removed) {
    note_wait(service, {ConditionKind::AgentSearch, "looks for agents"});
    next = std::min(next, agents_->complete_at());
  }
  const auto agents =
      service.terms.everywhere ? agents_->matching(service, now) : std::vector<AgentId>();
  ReconcileInputs around{
      .now = now, .publication = publication, .agents = agents, .may_move = owner_.in_cluster};
  if (service.has_slots()) around.in_use = agents_with_users(state_, service);
  return std::min(next, reconcile(service, around));
}

}  // namespace meseta::services
