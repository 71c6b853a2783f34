#include "engine/master/allotments.hpp"

#include <algorithm>
#include <memory>
#include <utility>

#include "engine/master/accept.hpp"
#include "engine/master/authorization.hpp"
#include "engine/master/bundle.hpp"
#include "engine/master/demands.hpp"
#include "engine/master/validation.hpp"

namespace meseta::master {

namespace {

using Holding = Allotments::Holding;

Allotments::OnAgent& allotments_on(State& m, Slot agent) {
  if (!m.allotments) m.allotments = std::make_shared<Allotments>();
  if (agent >= m.allotments->agents.size()) m.allotments->agents.resize(agent + std::size_t{1});
  return m.allotments->agents[agent];
}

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

bool hold_part(State& m, Pool& pool, AgentId id, const AllotmentPart& part) {
  const Slot agent = m.agents.find(id);
  if (agent == kNoSlot) return false;
  Allotments::OnAgent& on = allotments_on(m, agent);
  if (on.bundle == kNoSlot) return false;
  Bundle& bundle = pool.bundles[on.bundle];
  if (!bundle.remainder.contains(*part.resources)) return false;
  bundle.remainder.subtract(*part.resources);
  if (!bundle.shapes.empty()) take_copies(bundle, *part.resources, part.tasks);
  for (Holding& holding : on.holdings) {
    if (holding.framework != bundle.framework || holding.role != bundle.role) continue;
    holding.resources.add(*part.resources);
    return true;
  }
  on.holdings.push_back({bundle.framework, bundle.role, *part.resources});
  return true;
}

bool can_be_allotted(const AllotmentPart& part) {
  return part.tasks > 0 && validate_taken(part.resources) && part.resources->shared().empty();
}

void release_held(State& m, Slot agent, const Holding& holding, const Resources& resources,
                  Time now) {
  const FrameworkRecord& owner = m.frameworks[holding.framework];
  m.allocator->release(owner.id, owner.roles[holding.role], m.agents[agent].id, resources, now);
}

bool release_part(State& m, Slot framework, AgentId id, const Resources& resources, Time now) {
  const Slot agent = m.agents.find(id);
  if (agent == kNoSlot) return false;
  std::vector<Holding>& holdings = allotments_on(m, agent).holdings;
  const auto found = std::find_if(holdings.begin(), holdings.end(), [&](const Holding& holding) {
    return holding.framework == framework && holding.resources.contains(resources);
  });
  if (found == holdings.end()) return false;
  release_held(m, agent, *found, resources, now);
  found->resources.subtract(resources);
  if (found->resources.empty()) holdings.erase(found);
  return true;
}

}  // namespace

void on(State& m, const Allot& call, Slot framework, const Turn& turn) {
  Pool pool = pool_offers(m, call, framework);
  const bool allowed = m.options.allotments && authorize_launch(m, framework, TaskInfo{}, nullptr);
  Allotted answer;
  for (std::uint32_t i = 0; i < call.parts.size(); ++i) {
    const AllotmentPart& part = call.parts[i];
    const bool valid = allowed && can_be_allotted(part);
    const TaskState state = valid && !pool.whole ? TaskState::Dropped : TaskState::Error;
    for (std::uint32_t agent = 0; agent < part.agents.size(); ++agent) {
      if (valid && hold_part(m, pool, part.agents[agent], part)) continue;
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
    const bool valid = can_be_allotted(part);
    for (const AgentId agent : part.agents) {
      if (!valid || !release_part(m, framework, agent, *part.resources, turn.now))
        ++m.stats.ignored;
    }
  }
}

std::vector<Slot> end_allotments_on_agent(State& m, Slot agent, Time now) {
  std::vector<Slot> owners;
  if (!m.allotments) return owners;
  for (const Holding& holding : std::exchange(allotments_on(m, agent).holdings, {})) {
    release_held(m, agent, holding, holding.resources, now);
    owners.push_back(holding.framework);
  }
  return owners;
}

void end_allotments_of_framework(State& m, Slot framework, Time now) {
  for (Slot agent = 0; m.allotments && agent < m.allotments->agents.size(); ++agent) {
    std::erase_if(m.allotments->agents[agent].holdings, [&](const Holding& holding) {
      if (holding.framework == framework) release_held(m, agent, holding, holding.resources, now);
      return holding.framework == framework;
    });
  }
}

}  // namespace meseta::master
