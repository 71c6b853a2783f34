#include "engine/master/operate_on_agent.hpp"

#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "engine/master/authorization.hpp"
#include "engine/master/conversion.hpp"
#include "engine/master/offers.hpp"
#include "engine/master/operation_authorization.hpp"
#include "engine/master/operations.hpp"
#include "engine/master/operator_calls.hpp"
#include "engine/master/team_limits.hpp"
#include "engine/master/volumes.hpp"
#include "engine/resources/text_form.hpp"

namespace meseta::master {

namespace {

// Returns the agent's resources that are free or offered.
Resources unused(State& m, Slot agent) {
  Resources all = m.allocator->free(m.agents[agent].id);
  for_each<&OfferRecord::of_agent>(m.offers, m.agents[agent].offers, [&](OfferTable::Number offer) {
    all += m.offers[offer].resources;
  });
  return all;
}

// Returns the volume as it appears in the agent's `total`, where its container_path may differ.
// Returns `volume` unchanged if there is no such entry.
Resource as_created(const Resource& volume, const Resources& total) {
  if (!volume.persistent_volume()) return volume;
  for (const Resource& own : total.list()) {
    if (!own.persistent_volume()) continue;
    Disk disk = *volume.disk;
    disk.container_path = own.disk->container_path;
    Resource renamed = volume;
    renamed.disk = own.disk;
    if (disk == *own.disk && renamed.compare_identity(own) == 0) return renamed;
  }
  return volume;
}

Operation with_own_volumes(Operation operation, const Resources& total) {
  if (auto* const destroy = std::get_if<Operation::Destroy>(&operation.content)) {
    Resources volumes;
    for (const Resource& one : destroy->volumes.list()) volumes.add(as_created(one, total));
    destroy->volumes = std::move(volumes);
  }
  return operation;
}

Result<Conversion> checked_for_agent(State& m, Slot agent, const Operation& operation) {
  const Resources there = unused(m, agent);
  const Resources& total = m.allocator->total(m.agents[agent].id);
  auto conversion = conversion_of(operation, {.is_operator = true}, {there, total});
  if (!conversion) return refuse("operation." + conversion.error().message);
  if (!there.contains(conversion->from)) {
    const std::string wanted = to_string(conversion->from);
    if (!total.contains(conversion->from)) {
      return refuse("operation: the agent does not have " + wanted + "; expected a part of " +
                    to_string(total));
    }
    return refuse("operation: tasks use " + wanted + " or a part of it; expected unused resources" +
                  ", a part of " + to_string(there));
  }
  for (const Resource& volume : conversion->from.shared().list()) {
    if (tasks_use(m, agent, volume, 0)) {
      return refuse("operation: tasks use " + to_string(volume) + "; expected an unused volume");
    }
  }
  return conversion;
}

// Rescinds offers of the agent, oldest first, until all of `wanted` is free.
void make_room_on_agent(State& m, Slot agent, const Resources& wanted, const Turn& turn) {
  std::vector<OfferTable::Number> offers;
  Resources lacking = wanted;
  lacking.subtract_saturating(m.allocator->free(m.agents[agent].id));
  for_each<&OfferRecord::of_agent>(m.offers, m.agents[agent].offers, [&](OfferTable::Number offer) {
    Resources rest = lacking;
    rest.subtract_saturating(m.offers[offer].resources);
    // A shared volume is free only when all offers that contain it have been rescinded.
    const bool shares = !wanted.shared().empty() && !m.offers[offer].resources.shared().empty();
    if (rest == lacking && !shares) return;
    lacking = std::move(rest);
    offers.push_back(offer);
  });
  rescind_offers(m, offers, turn);
}

}  // namespace

void on(State& m, const OperateOnAgent& call, const Turn& turn) {
  const auto refuse_it = [&](std::string_view why) { refuse_call(m, call.call, why, turn); };
  const Slot agent = m.agents.find(call.agent);
  if (agent == kNoSlot) return refuse_it("agent: " + to_string(call.agent) + " is unknown");
  if (m.agents[agent].state != AgentState::Registered) {
    return refuse_it("agent: " + to_string(call.agent) +
                     " is not connected; expected a connected agent");
  }
  const AgentId id = m.agents[agent].id;
  Operation operation = with_team_principal(
      m, call.principal, with_own_volumes(call.operation, m.allocator->total(id)));
  auto conversion = checked_for_agent(m, agent, operation);
  if (!conversion) return refuse_it(conversion.error().message);
  if (const auto within = check_reservations(m, {call.principal}, *conversion); !within)
    return refuse_it(within.error().message);
  auto& [from, to] = *conversion;
  make_room_on_agent(m, agent, from, turn);
  m.allocator->update_agent(id, m.allocator->total(id) - from + to, turn.now);
  rescind_for_reserved(m, {call.principal}, to, turn);
  send_operation(m,
                 {.status = {.agent = id},
                  .from = std::move(from),
                  .to = std::move(to),
                  .agent = agent,
                  .caller = await_outcome(m, call.call, turn),
                  .operation = make_ref(std::move(operation))},
                 turn);
}

}  // namespace meseta::master
