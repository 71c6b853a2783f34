// This file has the checks with which ServicesPolicy makes sure that an instance starts only on an
// agent that has its folders.
#include <algorithm>

#include "services/data/host_paths.hpp"
#include "services/data/shared_data.hpp"
#include "services/policy.hpp"
#include "services/reconcile/ordering.hpp"
#include "services/report/condition.hpp"

namespace meseta::services {

void ServicesPolicy::on_answer(AgentId agent, const PathAnswer& answer) {
  paths_->note_answer(agent, answer);
  // Only services of Compose projects are woken here. Other waiting services check again within a
  // second.
  for (Service& service : state_.services) {
    if (!service.project.empty() && !service.waits.empty()) touch(service);
  }
}

bool ServicesPolicy::awaits_data(Service& service, const TaskSpec& task, Time now) {
  std::string wait;
  for (const std::string& owner : owners_of(task)) {
    if (wait.empty() &&
        (shared_volume(state_, owner) == nullptr || paused_owner(state_, service) != nullptr))
      wait = "waits for the volume of " + owner;
  }
  if (const Service* const writer = stopping_writer(state_, service, task))
    wait = "waits until " + writer->name + " has stopped, because it writes to the same folder";
  if (wait.empty()) return false;
  note_wait(service, {ConditionKind::Volume, std::move(wait)});
  service.due = std::min(service.due, now + seconds(1));
  return true;
}

void ServicesPolicy::confine_offers(const Service& service, const PathVerdict& verdict) {
  std::vector<OfferPool::Prerequisite> all = prerequisites_of(state_, service);
  all.push_back({.ready = verdict.allowed, .reason = verdict.reason});
  offers_.set_prerequisites(std::move(all));
}

bool ServicesPolicy::awaits_paths(Service& service, const TaskSpec& task, Time now) {
  const PathVerdict* const verdict = paths_->judge(state_, service, task, now);
  if (verdict == nullptr) return false;
  if (!verdict->wait_reason.empty())
    note_wait(service, {ConditionKind::Paths, verdict->wait_reason});
  if (offers_.size() > 0) confine_offers(service, *verdict);
  return verdict->allowed.empty();
}

bool ServicesPolicy::update_awaits_paths(Service& service, Time now) {
  if (service.removed || service.instances.empty()) return false;
  const PathVerdict* const verdict = paths_->judge(state_, service, service.target.task, now);
  if (verdict == nullptr || verdict->wait_reason.empty()) return false;
  note_wait(service, {ConditionKind::Paths, verdict->wait_reason});
  return true;
}

void ServicesPolicy::confine_move(Service& service, Time now) {
  const auto seeks_room = [](const DataTransfer& one) {
    return one.kind == DataTransfer::Kind::Move && one.copy.empty();
  };
  if (std::ranges::none_of(service.transfers, seeks_room)) return;
  if (const PathVerdict* const verdict =
          paths_->judge(state_, service, service.target.task, now, /*moves=*/true))
    confine_offers(service, *verdict);
}

}  // namespace meseta::services
