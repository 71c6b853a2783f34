#include "backends/linux/daemon/pages/role_ports.hpp"

#include <algorithm>

#include "backends/linux/daemon/pages/master_reader.hpp"
#include "engine/resources/role.hpp"

namespace meseta {

namespace {

// Calls `visit(resource, count)` for each resource that consists of ports.
template <class Visit>
void for_each_port_range(const Resources& resources, Visit visit) {
  // A range can be wider than this limit, but each count is capped so that the sums cannot
  // overflow.
  constexpr std::uint64_t kCountMax = UINT32_MAX;
  resources.for_each([&](const Resource& resource) {
    if (resource.kind == ValueKind::Ranges && resource.name.view() == "ports")
      visit(resource, static_cast<std::int64_t>(std::min(resource.ranges.count(), kCountMax)));
  });
}

}  // namespace

void RolePorts::add(const Master& master, const AgentRecord& agent) {
  if (!agent.accounted) return;
  for_each_port_range(master.allocator()->total(agent.id).reserved(),
                      [&](const Resource& resource, std::int64_t count) {
                        roles_[resource.reservations->back().role].reserved += count;
                        consume(resource.role(), count);
                      });
  const auto role_of = [&](const auto& holder) -> const Text& {
    return master.frameworks()[holder.framework].roles[holder.role];
  };
  prefetch_tasks(master, agent);
  master.task_table().for_each(agent.tasks, [&](Slot slot) {
    const TaskRecord& task = master.task_table()[slot];
    if (!is_terminal(task.state)) allocate(role_of(task), *task.info->resources);
  });
  for_each<&ExecutorRecord::of_agent>(master.executor_table(), agent.executors, [&](Slot slot) {
    const ExecutorRecord& executor = master.executor_table()[slot];
    allocate(role_of(executor), executor.info->resources);
  });
  for_each<&OfferRecord::of_agent>(
      master.offer_table(), agent.offers, [&](OfferTable::Number number) {
        const OfferRecord& offer = master.offer_table()[number];
        for_each_port_range(offer.resources, [&](const Resource&, std::int64_t count) {
          roles_[role_of(offer)].offered += count;
        });
      });
}

void RolePorts::allocate(const Text& role, const Resources& resources) {
  for_each_port_range(resources, [&](const Resource& resource, std::int64_t count) {
    roles_[role].allocated += count;
    consume(role.view(), count);
    if (resource.reserved()) consume(resource.role(), -count);
  });
}

void RolePorts::consume(std::string_view role, std::int64_t ports) {
  for (; !role.empty(); role = parent(role)) roles_[Text(role)].consumed += ports;
}

RolePorts::Counts RolePorts::of(const Text& role) const {
  const auto found = roles_.find(role);
  return found == roles_.end() ? Counts() : found->second;
}

}  // namespace meseta
