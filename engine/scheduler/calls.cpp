#include <algorithm>
#include <iterator>
#include <utility>

#include "engine/scheduler/driver.hpp"

namespace meseta {

namespace {

// Returns `roles` sorted. If `roles` is empty, returns all roles of the framework, sorted.
std::vector<Text> selected_roles(std::vector<Text> roles, const FrameworkInfo& info) {
  if (roles.empty()) roles = info.roles;
  std::sort(roles.begin(), roles.end());
  return roles;
}

bool launches_tasks(const Accept& accept) {
  bool found = false;
  for_each_task(accept.operations, [&](const Ref<TaskInfo>&) { found = true; });
  return found;
}

}  // namespace

bool Calls::subscribed() const { return driver_.subscribed(); }

void Calls::accept(Accept accept) {
  if (subscribed()) {
    if (launches_tasks(accept)) driver_.expect_tasks(now_, out_);
    return out_.send(driver_.link_.session(), std::move(accept));
  }
  for_each_task(accept.operations, [&](const Ref<TaskInfo>& task) {
    if (!task) return;
    driver_.dropped_.push_back({.framework = driver_.id_,
                                .agent = task->agent,
                                .task = task->name,
                                .timestamp = now_,
                                .state = TaskState::Dropped,
                                .latest_state = TaskState::Dropped,
                                .source = StatusSource::Master,
                                .reason = StatusReason::MasterDisconnected,
                                .message = Text("Master disconnected")});
  });
  for (const Operation& operation : accept.operations) {
    if (operation.id.empty()) continue;
    driver_.dropped_operations_.push_back({.framework = driver_.id_,
                                           .operation = operation.id,
                                           .state = OperationState::Dropped,
                                           .message = Text("Master disconnected")});
  }
}

void Calls::decline(Decline decline) {
  if (subscribed()) out_.send(driver_.link_.session(), std::move(decline));
}

void Calls::accept_inverse(AcceptInverse accept) {
  if (subscribed()) out_.send(driver_.link_.session(), std::move(accept));
}

void Calls::decline_inverse(DeclineInverse decline) {
  if (subscribed()) out_.send(driver_.link_.session(), std::move(decline));
}

void Calls::reconcile_operations(std::vector<ReconcileOperations::Claim> operations) {
  if (subscribed()) out_.send(driver_.link_.session(), ReconcileOperations{std::move(operations)});
}

void Calls::revive(std::vector<Text> roles) {
  const std::vector<Text> revived = selected_roles(roles, *driver_.options_.info);
  std::erase_if(driver_.suppressed_, [&](const Text& role) {
    return std::binary_search(revived.begin(), revived.end(), role);
  });
  if (subscribed()) out_.send(driver_.link_.session(), Revive{std::move(roles)});
}

void Calls::suppress(std::vector<Text> roles) {
  std::vector<Text> both;
  const std::vector<Text> added = selected_roles(roles, *driver_.options_.info);
  std::set_union(driver_.suppressed_.begin(), driver_.suppressed_.end(), added.begin(), added.end(),
                 std::back_inserter(both));
  if (both.size() == driver_.suppressed_.size()) return;
  driver_.suppressed_ = std::move(both);
  if (subscribed()) out_.send(driver_.link_.session(), Suppress{std::move(roles)});
}

void Calls::request(RoleDemand demand) {
  const std::vector<Text>& roles = driver_.options_.info->roles;
  if (std::find(roles.begin(), roles.end(), demand.role) == roles.end()) return;
  if (demand.shapes.empty()) {
    driver_.demands_.erase(demand.role);
  } else {
    driver_.demands_[demand.role] = demand;
  }
  if (subscribed()) out_.send(driver_.link_.session(), RequestOffers{std::move(demand)});
}

void Calls::kill(Text task, AgentId agent) {
  if (driver_.ended()) return;
  driver_.pending_kills_[task] = agent;
  if (subscribed()) out_.send(driver_.link_.session(), Kill{std::move(task), agent});
}

void Calls::reconcile(std::vector<Reconcile::Claim> tasks) {
  if (subscribed()) out_.send(driver_.link_.session(), Reconcile{std::move(tasks)});
}

void Calls::teardown() {
  if (driver_.ended()) return;
  if (subscribed()) out_.send(driver_.link_.session(), Teardown{});
  driver_.end(out_);
}

void Calls::allot(Allot call) {
  if (subscribed()) out_.send(driver_.link_.session(), std::move(call));
}

void Calls::end_allotment(EndAllotment end) {
  if (subscribed()) out_.send(driver_.link_.session(), std::move(end));
}

void Calls::declare(DeclareServices call) {
  if (subscribed()) out_.send(driver_.link_.session(), std::move(call));
}

void Calls::wake(Time at) {
  out_.arm(static_cast<std::uint32_t>(Driver::AlarmKind::Policy), 0, at);
}

void Calls::sleep() { out_.disarm(static_cast<std::uint32_t>(Driver::AlarmKind::Policy), 0); }

}  // namespace meseta
