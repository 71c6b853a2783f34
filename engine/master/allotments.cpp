#include "engine/master/allotments.hpp"

#include <algorithm>
#include <cstdint>
#include <utility>

#include "engine/master/accept.hpp"
#include "engine/master/authorization.hpp"
#include "engine/master/bundle.hpp"
#include "engine/master/demands.hpp"
#include "engine/master/lots.hpp"
#include "engine/master/preemption/occupancy.hpp"
#include "engine/master/validation.hpp"

namespace meseta::master {

namespace {

constexpr std::uint32_t kTasksOfLotMax = 1U << 20U;

struct Pool {
  std::vector<Bundle> bundles;  // One for each agent.
  bool whole = true;            // Each offer was valid.
};

Pool pool_offers(State& m, const Allot& call, Slot framework) {
  Pool pool;
  pool.bundles.reserve(call.offers.size());
  for (const OfferId id : call.offers) {
    const OfferTable::Number offer = m.offers.find(id);
    if (offer == kNoSlot || m.offers[offer].framework != framework ||
        (!pool.bundles.empty() && m.offers[offer].role != pool.bundles.front().role)) {
      pool.whole = false;
      continue;
    }
    const OfferRecord& record = m.offers[offer];
    Slot& bundle = allotments_on(m, record.agent).bundle;
    if (bundle == kNoSlot) {
      bundle = static_cast<Slot>(pool.bundles.size());
      pool.bundles.push_back({.framework = framework, .agent = record.agent, .role = record.role});
    }
    take_offer(m, offer, pool.bundles[bundle]);
  }
  return pool;
}

// The tasks of a part on one agent, as one task. Null if the part is not valid.
Ref<TaskInfo> joined_tasks(const AllotmentPart& part) {
  if (!part.task || part.task->executor || part.task->group || part.tasks > kTasksOfLotMax ||
      part.first + std::uint64_t{part.tasks} * part.agents.size() > UINT32_MAX ||
      !validate_taken(part.task->resources) || !validate_taken(part.resources) ||
      !part.resources->shared().empty()) {
    return nullptr;
  }
  Resources rest = *part.resources;
  for (std::uint32_t i = 0; i < part.tasks; ++i) {
    if (!rest.contains(*part.task->resources)) return nullptr;
    rest.subtract(*part.task->resources);
  }
  if (!rest.empty()) return nullptr;
  TaskInfo joined = *part.task;
  joined.resources = part.resources;
  return make_ref(std::move(joined));
}

bool hold_part(State& m, Pool& pool, const AllotmentPart& part, std::uint32_t nth,
               const Ref<TaskInfo>& joined, Time now) {
  const Slot agent = m.agents.find(part.agents[nth]);
  if (agent == kNoSlot || allotments_on(m, agent).bundle == kNoSlot) return false;
  Bundle& bundle = pool.bundles[allotments_on(m, agent).bundle];
  if (!bundle.remainder.contains(*part.resources)) return false;
  bundle.remainder.subtract(*part.resources);
  if (!bundle.shapes.empty()) take_copies(bundle, *part.resources, part.tasks);
  add_lot(m,
          {.record = {.name = joined->name,
                      .info = joined,
                      .agent = agent,
                      .framework = bundle.framework,
                      .role = bundle.role,
                      .state = TaskState::Running},
           .one = part.task,
           .job = part.job,
           .first = part.first + nth * part.tasks,
           .tasks = part.tasks},
          now);
  return true;
}

// Returns false if the framework has none of these tasks there.
bool end_part(State& m, Slot framework, const EndAllotment& call, const AllotmentPart& part,
              std::size_t nth, Time now) {
  const Slot agent = m.agents.find(part.agents[nth]);
  if (agent == kNoSlot) return false;
  const std::uint64_t from = part.first + std::uint64_t{part.tasks} * nth;
  const std::uint64_t to = from + part.tasks;
  std::vector<Slot>& lots = allotments_on(m, agent).lots;
  bool found = false;
  for (std::size_t i = 0; i < lots.size();) {
    const Slot slot = lots[i];
    const Lot& lot = m.allotments->lots[slot];
    const std::uint32_t end = lot.first + lot.tasks;
    if (lot.record.framework != framework || lot.job != part.job ||
        std::max<std::uint64_t>(from, lot.first) >= std::min<std::uint64_t>(to, end)) {
      ++i;
      continue;
    }
    found = true;
    if (lot.first < from || to < end) {
      cut_lot(m, slot, static_cast<std::uint32_t>((lot.first < from ? from : to) - lot.first));
    } else if (call.later) {
      if (m.preemption) note_killed(m, slot | kLotBit, Duration{}, now);
      ++i;
    } else {
      lots[i] = lots.back();
      lots.pop_back();
      end_lot(m, slot, call.state, now);
    }
  }
  return found;
}

}  // namespace

void on(State& m, const Allot& call, Slot framework, const Turn& turn) {
  Pool pool = pool_offers(m, call, framework);
  const bool allowed = m.options.allotments && authorize_launch(m, framework, TaskInfo{}, nullptr);
  Allotted answer;
  for (std::uint32_t i = 0; i < call.parts.size(); ++i) {
    const AllotmentPart& part = call.parts[i];
    const Ref<TaskInfo> joined = allowed ? joined_tasks(part) : nullptr;
    const TaskState state = joined && !pool.whole ? TaskState::Dropped : TaskState::Error;
    for (std::uint32_t agent = 0; agent < part.agents.size(); ++agent) {
      if (joined && hold_part(m, pool, part, agent, joined, turn.now)) continue;
      answer.refusals.push_back({i, agent, state});
    }
  }
  for (Bundle& bundle : pool.bundles) {
    allotments_on(m, bundle.agent).bundle = kNoSlot;
    settle(m, bundle, call.refuse, turn);
  }
  m.stats.refusals += answer.refusals.size();
  const FrameworkRecord& caller = m.frameworks[framework];
  if (caller.state == FrameworkState::Connected) turn.out.send(caller.session, std::move(answer));
}

void on(State& m, const EndAllotment& call, Slot framework, const Turn& turn) {
  for (const AllotmentPart& part : call.parts) {
    for (std::size_t i = 0; i < part.agents.size(); ++i) {
      if (!end_part(m, framework, call, part, i, turn.now)) ++m.stats.ignored;
    }
  }
}

std::vector<Slot> end_allotments_on_agent(State& m, Slot agent, Time now) {
  std::vector<Slot> owners;
  if (!m.allotments) return owners;
  for (const Slot lot : std::exchange(allotments_on(m, agent).lots, {})) {
    const Slot owner = m.allotments->lots[lot].record.framework;
    if (std::ranges::count(owners, owner) == 0) owners.push_back(owner);
    end_lot(m, lot, TaskState::Lost, now);
  }
  return owners;
}

void end_allotments_of_framework(State& m, Slot framework, Time now) {
  for (const Slot lot : lots_of(m, framework)) {
    std::erase(allotments_on(m, m.allotments->lots[lot].record.agent).lots, lot);
    end_lot(m, lot, TaskState::Killed, now);
  }
}

}  // namespace meseta::master
