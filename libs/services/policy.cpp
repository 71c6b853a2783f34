// This file has the callbacks in which ServicesPolicy records what has happened. policy_ends.cpp
// handles the ends of tasks, and policy_step.cpp has the step that acts on the recorded facts.
#include "services/policy.hpp"

#include <algorithm>
#include <utility>

#include "engine/base/probe.hpp"
#include "engine/event/decoder.hpp"
#include "engine/event/unreachable_status.hpp"
#include "services/data/data_copies.hpp"
#include "services/data/data_mover.hpp"
#include "services/data/data_offers.hpp"
#include "services/data/host_paths.hpp"
#include "services/data/path_memory.hpp"
#include "services/data/shared_data.hpp"
#include "services/history/journal_notes.hpp"
#include "services/job_runs.hpp"
#include "services/network/address_book.hpp"
#include "services/offers/agent_roster.hpp"
#include "services/offers/agent_rules.hpp"
#include "services/offers/demand_shapes.hpp"
#include "services/reconcile/end_cause.hpp"
#include "services/reconcile/image_checks.hpp"
#include "services/reconcile/image_pulls.hpp"
#include "services/reconcile/suspicion.hpp"
#include "services/report/agent_remarks.hpp"
#include "services/status.hpp"

namespace meseta::services {

namespace {

constexpr Duration kStepDelay = milliseconds(10);

// Returns true if the update shows that the task's program may have run. A killed task usually does
// not count, because when one task of a group cannot be launched, the others are killed although
// they never ran. A kill that is reported in a reconciliation does count, because the master's
// answer can skip the start.
bool may_have_run(const Instance& instance, const StatusUpdate& status) {
  if (status.reason == StatusReason::ContainerLaunchFailed ||
      (is_terminal(status.state) &&
       cause_of_end(instance, status).kind == EndCause::Kind::NoDocker))
    return false;
  if (status.state == TaskState::Killed) return status.reason == StatusReason::Reconciliation;
  return status.state != TaskState::Staging && status.state != TaskState::Starting;
}

// Adds a task to the members of a stopping instance, so that it is killed too. This happens when a
// task that the scheduler had dropped turns out to be still running.
void note_member(Instance& instance, const Text& task) {
  std::vector<Text>& members = instance.members;
  if (!instance.is_stopping() || members.empty()) return;
  if (std::find(members.begin(), members.end(), task) != members.end()) return;
  members.push_back(task);
  instance.kill_at = kTimeMax;
}

}  // namespace

ServicesPolicy::ServicesPolicy(State state, std::shared_ptr<Host> host,
                               std::shared_ptr<TextMatchers> matchers)
    : state_(std::move(state)),
      host_(std::move(host)),
      offers_(matchers),
      owner_(host_->owner()),
      addresses_(std::make_unique<AddressBook>()),
      demand_shapes_(std::make_unique<DemandShapes>(*host_, matchers)),
      agents_(std::make_unique<AgentRoster>(matchers)),
      data_(std::make_unique<DataOffers>(owner_)),
      mover_(std::make_shared<DataMover>(*host_)),
      paths_(std::make_shared<HostPaths>(*host_, std::move(matchers))) {
  offers_.set_host(*host_);
  touch_all();
}

ServicesPolicy::~ServicesPolicy() = default;

void ServicesPolicy::set_rules(std::shared_ptr<AgentRules> rules) {
  rules_ = std::move(rules);
  offers_.set_rules(*rules_);
  demand_shapes_->set_rules(*rules_);
}

Result<std::string> ServicesPolicy::change(const Change& change, const ChangeFacts& facts) {
  close_gaps();
  auto lines = make_change(change, facts, state_);
  if (!lines) return lines;
  without_docker_.clear();  // An operator may have enabled Docker on these agents in the meantime.
  touch_all();
  return lines;
}

void ServicesPolicy::set_agents(std::span<const KnownAgent> agents) {
  agents_->set_agents(agents);
  demand_shapes_->set_agents(agents);
  offers_.set_agents(agents);
  paths_->set_agents(agents);
  for (Service& service : state_.services) {
    if (service.has_slots()) touch(service);
    const auto has_gpus = [&](const auto& one) { return agents_->has_gpus(one.agent); };
    state_.bound_to_gpus = state_.bound_to_gpus ||
                           std::any_of(service.volumes.begin(), service.volumes.end(), has_gpus) ||
                           std::any_of(service.bindings.begin(), service.bindings.end(), has_gpus);
  }
}

bool ServicesPolicy::set_ips(const std::map<AgentId, Text>& ips) {
  close_gaps();
  bool moved = false;
  for (Service& service : state_.services) {
    if (!update_agent_ips(service, ips)) continue;
    touch(service);
    moved = true;
  }
  return moved;
}

void ServicesPolicy::on_refilled(const Text& task, std::uint64_t ticket) {
  Service* const service = state_.find(service_of(task));
  Instance* const instance = service == nullptr ? nullptr : service->find(task);
  if (instance == nullptr || instance->refill_ticket != ticket) return;
  instance->refilled_digest = instance->pending_digest;
  instance->stale_since = kTimeMax;
  touch(*service);
}

void ServicesPolicy::on_answer(const DataAnswer& answer) {
  close_gaps();
  Service* const service = mover_->on_answer(state_, answer);
  if (service == nullptr) return;
  for (Service& one : state_.services) {
    if (&one == service || shares_with(one, service->name)) touch(one);
  }
}

void ServicesPolicy::note_early_check(const Text& task, std::string failure) {
  Service* const service = state_.find(service_of(task));
  Instance* const instance = service == nullptr ? nullptr : service->find(task);
  if (instance == nullptr || instance->healthy || instance->check_failure == failure) return;
  instance->check_failure = std::move(failure);
  touch(*service);
}

bool ServicesPolicy::on_cluster_changed(bool only_quotas) {
  bool is_concerned = false;
  for (Service& service : state_.services) {
    if (only_quotas && service.unplaced == 0) continue;
    touch(service);
    is_concerned = true;
  }
  if (only_quotas) return is_concerned;
  revival_due_ = true;
  return true;
}

void ServicesPolicy::touch(Service& service) {
  service.due = {INT64_MIN};
  service.revision = ++revisions_;
}

void ServicesPolicy::touch_all() {
  for (Service& service : state_.services) {
    service.default_user = owner_.user;
    touch(service);
  }
}

// In the simulator, this object survives a simulated restart of its process. So it discards
// everything except the stored state here, and simulated faults then show whether enough is stored.
void ServicesPolicy::started(Time now, Calls& calls) {
  close_gaps();
  std::string stored;
  Encoder(stored, kStateEncoding).encode(std::exchange(state_, {}));
  Decoder decoder(kStateEncoding);
  decoder.feed(stored);
  decoder.decode(state_);
  offers_.clear();
  requests_ = {};
  without_docker_.clear();
  without_root_.clear();
  *data_ = DataOffers(owner_);
  deferred_.clear();
  own_pool_.reset();
  touch_all();
  woken(now, calls);
}

void ServicesPolicy::subscribed(FrameworkId, Time now, Calls& calls) {
  close_gaps();
  requests_.forget();
  agents_->reset();
  mover_->reset();
  touch_all();
  const bool preempts = host_->master_preempts();
  offers_.set_preemption(preempts);
  declared_.reset();
  declaration_due_ = true;
  // This must come before any acknowledgement, because the master waits for the declaration.
  declare_services(calls);
  subscribed_at_ = now;
  matching_since_ = kTimeMax;
  next_unconfirmed_check_ = kTimeMax;
  const auto has_instances = [](const Service& one) { return !one.instances.empty(); };
  if (std::any_of(state_.services.begin(), state_.services.end(), has_instances))
    schedule_unconfirmed_check(now);
  for (Service& service : state_.services) {
    // With a master that preempts, resetting `asked` would withdraw a demand for which tasks are
    // already being killed.
    if (!preempts) service.asked = false;
    for (Instance& instance : service.instances) {
      instance.confirmed = false;
      instance.stale_since = kTimeMax;
      // The time without a master does not count toward the instance's health timeout.
      instance.unchanged.reset();
    }
  }
  wake_soon(now, calls);
}

void ServicesPolicy::disconnected(Time, Calls&) { offers_.clear(); }

void ServicesPolicy::offered(std::span<const Offer> offers, Time now, Calls& calls) {
  std::vector<Offer> labelled;
  if (rules_) {
    labelled.assign(offers.begin(), offers.end());
    for (Offer& offer : labelled) offer.info = rules_->labelled(*offer.info);
    offers_.add(labelled, now);
    std::erase_if(labelled, [&](const Offer& offer) { return rules_->forbids_all(*offer.info); });
    offers = labelled;
  } else {
    offers_.add(offers, now);
  }
  agents_->note_offers(offers, now);
  if (host_->master_preempts()) demand_shapes_->note_offers(offers);
  wake_soon(now, calls);
}

void ServicesPolicy::rescinded(std::span<const OfferId> offers, Time, Calls&) {
  offers_.remove(offers);
}

void ServicesPolicy::inverse_offered(std::span<const InverseOffer> offers, Time now, Calls& calls) {
  if (!owner_.in_cluster) return;
  agents_->add_inverse_offers(offers);
  touch_all();
  wake_soon(now, calls);
}

void ServicesPolicy::inverse_rescinded(std::span<const OfferId> offers, Time now, Calls& calls) {
  if (!owner_.in_cluster) return;
  agents_->remove_inverse_offers(offers);
  touch_all();
  wake_soon(now, calls);
}

void ServicesPolicy::operation_update(const OperationStatus& status, Time now, Calls& calls) {
  close_gaps();
  if (Service* const service = DataOffers::apply_update(state_, status)) {
    touch(*service);
    wake_soon(now, calls);
  }
}

void ServicesPolicy::agent_failed(AgentId agent, Time, Calls&) {
  agents_->note_failed(agent);
  demand_shapes_->note_failed(agent);
}

void ServicesPolicy::update(const StatusUpdate& status, Time now, Calls& calls) {
  if (precedes_cause(status)) return;
  Service* const service = state_.find(service_of(status.task));
  Instance* const instance = service == nullptr ? nullptr : service->find(instance_of(status.task));
  if (service != nullptr) touch(*service);
  if (instance != nullptr && may_have_run(*instance, status)) instance->first_on_volume = false;
  if (state_.held) {
    update_while_held(instance, status, now);
    return wake_soon(now, calls);
  }
  if (service != nullptr && instance == nullptr && on_prefetch_update(*service, status, now))
    return wake_soon(now, calls);
  if (!is_present(status.state)) {
    state_.strays.erase(status.task);
    if (service != nullptr && status.reason == StatusReason::ContainerPreempted) {
      service->preemption = status.task.str() + ": " + reason_in(status);
      note_run_preempted(*service, status.task);
    }
    if (instance != nullptr) on_absent_task(*service, *instance, status, now);
  } else if (instance == nullptr) {
    on_abandoned_task(service, status, now, calls);
  } else if (instance->task == status.task && !instance->is_abandoned()) {
    const bool was_starting = instance->is_starting();
    const std::uint32_t failed_checks = instance->failed_checks;
    instance->hear(status, now);
    // For an image's health check, the agent has already counted the retries, so one reported
    // failure makes the instance unhealthy.
    if (instance->failed_checks > 0 && is_checked_by_image(*service, *instance))
      instance->healthy = false;
    if (instance->failed_checks > failed_checks && !status.message.empty()) {
      note_event(*service, {.kind = "check",
                            .text = status.task.str() + ": " + status.message.str(),
                            .at = host_->wall_time(now)});
    }
    if (was_starting && instance->is_running()) note_start(*service, *instance);
    if (status.state == TaskState::Running) {
      note_pulled(*service, *instance);
      if (DataVolume* const volume = volume_of(*service, instance->index)) volume->confirmed = true;
    }
  } else if (instance->is_abandoned()) {
    // The task is only waiting to be killed, but this update shows that its agent is answering.
    instance->confirmed = true;
    instance->unknown = false;
  }
  if (instance != nullptr && is_present(status.state)) {
    note_member(*instance, status.task);
    if (std::string warning = remarks_in(status).warning; !warning.empty())
      instance->warning = std::move(warning);
  }
  wake_soon(now, calls);
}

// Returns true if the task was launched under a number that this state has no record of. A number
// above the state's latest launch shows that the state was restored from a backup.
bool ServicesPolicy::is_stray(const Text& task, Time now) {
  constexpr std::uint64_t kLaunchesMax = std::uint64_t{1} << 60U;
  const std::uint64_t number = launch_number_of(task);
  if (number > kLaunchesMax) return true;
  if (number > state_.launches) {
    const std::uint64_t known = std::exchange(state_.launches, number);
    state_.note_restored(host_->wall_time(now));
    state_.gaps.back().after = known;
  }
  return std::any_of(state_.gaps.begin(), state_.gaps.end(), [&](const LaunchGap& gap) {
    return gap.after < number && number <= gap.last;
  });
}

void ServicesPolicy::note_stray(const StatusUpdate& status) {
  Stray& stray = state_.strays[status.task];
  stray.agent = status.agent;
  stray.runs = stray.runs || status.state == TaskState::Running;
  if (status.details) stray.passes_check = status.details->healthy.value_or(stray.passes_check);
}

// Handles a running task that does not belong to any instance. Usually the scheduler had dropped
// the task because its agent was unreachable, and the agent has reregistered.
void ServicesPolicy::on_abandoned_task(Service* service, const StatusUpdate& status, Time now,
                                       Calls& calls) {
  if (owner_.in_cluster && is_stray(status.task, now)) {
    note_stray(status);
  } else if (service == nullptr) {
    calls.kill(status.task, status.agent);
  } else {
    PROBE("services: a task that was given up is killed");
    service->instances.push_back({.task = instance_of(status.task),
                                  .agent = status.agent,
                                  .phase = Instance::Phase::Stopping,
                                  .index = UINT32_MAX,
                                  .members = {status.task}});
  }
}

void ServicesPolicy::wake_soon(Time now, Calls& calls) {
  wake_at_ = std::min(wake_at_, now + kStepDelay);
  calls.wake(wake_at_);
}

void ServicesPolicy::woken(Time now, Calls& calls) {
  close_gaps();
  next_change_ = host_->make_changes(state_, now);
  const Time next = std::min(next_change_, calls.subscribed() ? step(now, calls) : kTimeMax);
  std::erase_if(state_.services, [&](const Service& one) {
    const bool gone = one.removed && one.instances.empty() && one.volumes.empty() &&
                      one.copies.empty() && one.transfers.empty() && !remembers_folders(one) &&
                      !state_.held;
    if (gone && rules_) rules_->recount(one);
    return gone;
  });
  wake_at_ = std::max(next, now + kStepDelay);
  next == kTimeMax ? calls.sleep() : calls.wake(wake_at_);
}

std::string ServicesPolicy::unsettled() const {
  close_gaps();
  if (next_change_ != kTimeMax) return "a change is still pending";
  if (state_.held) return "the services are on hold after a restore";
  for (const Service& service : state_.services) {
    if (is_settled(state_, service)) continue;
    // In a graph of scheduled jobs, some job may always be waiting. So a waiting job is skipped,
    // and this loop checks the job or service that it waits for instead.
    if (recurs(service) && service.stage == Service::Stage::Waiting &&
        state_.awaited_by(service) != nullptr)
      continue;
    const bool moves = service.obstacle.empty() && service.failure.empty() && service.waits.empty();
    return to_string(status_of(state_, service)) +
           (moves ? "; if it only needs more time, raise the duration" : "");
  }
  return "";
}

}  // namespace meseta::services
