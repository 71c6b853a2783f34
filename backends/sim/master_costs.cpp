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
    prices_[kind] = {.base = cost.base + cost.per_1000_agents * std::int64_t{agents} / 1000,
                     .per_item = cost.per_item};
  }
  inbox_max_ = costs.inbox_max;
  used_ = !costs.master.empty();
}

void MasterCosts::join(std::uint32_t index, NodeId node) {
  if (index >= servers_.size()) servers_.resize(index + 1);
  servers_[index] = {.node = node, .free = {}, .done = {}};
}

MasterCosts::Server& MasterCosts::server_of(NodeId master) {
  const auto found = std::find_if(servers_.begin(), servers_.end(),
                                  [master](const Server& one) { return one.node == master; });
  CHECK(found != servers_.end());
  return *found;
}

Duration MasterCosts::spend(const Body& message) {
  const Price& price = prices_[message.kind()];
  Duration cost = price.base;
  if (price.per_item > Duration{}) cost = cost + price.per_item * items_of(message);
  Duration& busy = load_.busy[message.kind()];
  busy = busy + cost;
  return cost;
}

void MasterCosts::note_wait(Duration wait) { load_.wait_max = std::max(load_.wait_max, wait); }

std::optional<Time> MasterCosts::queue(NodeId master, const Body& message, Time now) {
  Server& server = server_of(master);
  while (!server.done.empty() && server.done.front() <= now) server.done.pop_front();
  if (server.done.size() >= inbox_max_) return std::nullopt;
  const Time start = std::max(server.free, now);
  note_wait(start - now);
  server.free = start + spend(message);
  server.done.push_back(server.free);
  return server.free;
}

void MasterCosts::occupy(NodeId master, Duration work, Time now) {
  Server& server = server_of(master);
  server.free = std::max(server.free, now) + work;
}

}  // namespace meseta
