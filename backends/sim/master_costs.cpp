#include "backends/sim/master_costs.hpp"

#include <algorithm>
#include <iterator>
#include <variant>

#include "engine/base/check.hpp"

namespace meseta {

namespace {

std::int64_t items_of_accept(const Accept& call) {
  std::int64_t items = 0;
  for (const Operation& operation : call.operations) {
    if (const auto* const launch = std::get_if<Operation::Launch>(&operation.content)) {
      items += std::ssize(launch->tasks);
    } else if (const auto* const group = std::get_if<Operation::LaunchGroup>(&operation.content)) {
      items += std::ssize(group->tasks);
    } else {
      ++items;
    }
  }
  return items;
}

std::int64_t tasks_of_parts(const std::vector<AllotmentPart>& parts) {
  std::int64_t tasks = 0;
  for (const AllotmentPart& part : parts) tasks += std::ssize(part.agents) * part.tasks;
  return tasks;
}

bool follows_transition(const StatusUpdate& status) {
  return status.state == TaskState::Killed ||
         (status.state == TaskState::Running && status.reason == StatusReason::None);
}

}  // namespace

std::int64_t items_of(const Body& message) {
  switch (message.kind()) {
    case kind_of<Accept>:
      return items_of_accept(message.as<Accept>());
    case kind_of<Decline>:
      return std::ssize(message.as<Decline>().offers);
    case kind_of<Offers>:
      return std::ssize(message.as<Offers>().offers);
    case kind_of<Rescind>:
      return std::ssize(message.as<Rescind>().offers);
    case kind_of<Reconcile>:
      return std::ssize(message.as<Reconcile>().tasks);
    case kind_of<RegisterAgent>:
      return std::ssize(message.as<RegisterAgent>().tasks);
    case kind_of<RequestOffers>:
      return std::ssize(message.as<RequestOffers>().demand.shapes);
    default:
      return 0;
  }
}

void MasterCosts::begin(const CostSpec& costs, std::uint32_t agents) {
  for (const CostSpec::OfMaster& cost : costs.master) {
    Kind kind = 0;
    while (kind < kKinds && cost.type != kind_name(kind)) ++kind;
    CHECK(kind < kKinds);
    const Duration for_size = cost.per_1000_agents * std::int64_t{agents} / 1000;
    const bool shared = kind == kind_of<Revive>;
    if (shared) allocation_cost_ = for_size;
    prices_[kind] = {.base = shared ? cost.base : cost.base + for_size, .per_item = cost.per_item};
  }
  transition_cost_ = prices_[kind_of<Update>].base + prices_[kind_of<UpdateForward>].base +
                     prices_[kind_of<Ack>].base;
  inbox_max_ = costs.inbox_max;
  used_ = !costs.master.empty();
}

void MasterCosts::join(std::uint32_t index, NodeId node) {
  if (index >= servers_.size()) servers_.resize(index + 1);
  servers_[index] = {.node = node, .free_at = {}, .done = {}};
}

MasterCosts::Server& MasterCosts::server_of(NodeId master) {
  const auto found = std::find_if(servers_.begin(), servers_.end(),
                                  [master](const Server& one) { return one.node == master; });
  CHECK(found != servers_.end());
  return *found;
}

Duration MasterCosts::spend(const Body& message, Duration more) {
  const Price& price = prices_[message.kind()];
  Duration cost = price.base + more;
  if (price.per_item > Duration{}) cost = cost + price.per_item * items_of(message);
  Duration& busy = load_.busy[message.kind()];
  busy = busy + cost;
  return cost;
}

Duration MasterCosts::updates_cost(const std::vector<AllotmentPart>& parts) const {
  return transition_cost_ * tasks_of_parts(parts);
}

Duration MasterCosts::send(const Body& message) {
  if (!message.is<AllotmentPreempted>()) return spend(message, {});
  const std::int64_t kills = std::ssize(message.as<AllotmentPreempted>().victims);
  return spend(message, prices_[kind_of<KillTask>].base * kills);
}

Duration MasterCosts::receive(const Body& message, Time arrived, Time start) {
  load_.wait_max = std::max(load_.wait_max, start - arrived);
  if (message.is<Update>()) {
    const StatusUpdate& status = message.as<Update>().status;
    const Duration ack = status.uuid.valid() ? Duration{} : prices_[kind_of<Ack>].base;
    return spend(message, follows_transition(status) ? ack + transition_cost_ : ack);
  }
  if (message.is<EndAllotment>()) {
    const EndAllotment& end = message.as<EndAllotment>();
    if (!end.later) return spend(message, updates_cost(end.parts));
    if (end.state != TaskState::Killed) return spend(message, {});
    const Duration kill = prices_[kind_of<Kill>].base + prices_[kind_of<KillTask>].base;
    return spend(message, kill * tasks_of_parts(end.parts));
  }
  if (message.is<Allot>()) {
    const std::vector<AllotmentPart>& parts = message.as<Allot>().parts;
    const Price& accept = prices_[kind_of<Accept>];
    Duration launches = (accept.per_item + prices_[kind_of<RunTask>].base) * tasks_of_parts(parts);
    for (const AllotmentPart& part : parts)
      launches = launches + accept.base * std::ssize(part.agents);
    return spend(message, launches);
  }
  if (!message.is<Revive>() || arrived < latest_run_) return spend(message, {});
  latest_run_ = start + prices_[kind_of<Revive>].base;
  return spend(message, allocation_cost_);
}

std::optional<Time> MasterCosts::queue(NodeId master, const Body& message, Time now) {
  Server& server = server_of(master);
  while (!server.done.empty() && server.done.front() <= now) server.done.pop_front();
  if (server.done.size() >= inbox_max_) return std::nullopt;
  return server.done.emplace_back(serve(master, message, now));
}

Time MasterCosts::serve(NodeId master, const Body& message, Time now) {
  Server& server = server_of(master);
  const Time start = std::max(server.free_at, now);
  const Time done = server.free_at = start + receive(message, now, start);
  if (message.is<Allot>()) {
    // The updates TASK_STARTING and TASK_RUNNING of each task keep the master busy, but do not
    // delay the answer to the Allot call.
    server.free_at = server.free_at + spend(message, updates_cost(message.as<Allot>().parts) * 2);
  }
  return done;
}

Time MasterCosts::serve_updates(NodeId master, TaskState state, std::int64_t tasks, Time now) {
  Server& server = server_of(master);
  const Time start = std::max(server.free_at, now);
  load_.wait_max = std::max(load_.wait_max, start - now);
  const Duration each = update_cost(state);
  load_.busy[kind_of<Update>] = load_.busy[kind_of<Update>] + each * tasks;
  return server.free_at = start + each * tasks;
}

Duration MasterCosts::update_cost(TaskState state) const {
  const Duration own = prices_[kind_of<Update>].base + prices_[kind_of<Ack>].base;
  return state == TaskState::Running || state == TaskState::Killed ? own + transition_cost_ : own;
}

void MasterCosts::count_bypassed(TaskState state, std::int64_t tasks, Time now) {
  if (!used_) return;
  const Time start = std::max(bypassed_done_, now);
  load_.bypassed_wait_max = std::max(load_.bypassed_wait_max, start - now);
  Duration each = update_cost(state) + prices_[kind_of<UpdateForward>].base;
  if (state == TaskState::Running)
    each = each + prices_[kind_of<Accept>].per_item + prices_[kind_of<RunTask>].base;
  bypassed_done_ = start + each * tasks;
}

void MasterCosts::occupy(NodeId master, Duration work, Time now) {
  Server& server = server_of(master);
  server.free_at = std::max(server.free_at, now) + work;
}

}  // namespace meseta
