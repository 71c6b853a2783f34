#include "engine/master/allotments.hpp"

#include <algorithm>
#include <cstdint>
#include <utility>

#include "engine/master/accept.hpp"
#include "engine/master/authorization.hpp"
#include "engine/master/bundle.hpp"
#include "engine/master/demands.hpp"
#include "engine/master/job_parts.hpp"
#include "engine/master/preemption/occupancy.hpp"
#include "engine/master/validation.hpp"

namespace meseta::master {

namespace {

constexpr std::uint32_t kTasksOfJobPartMax = 1U << 20U;

struct Pool {
  std::vector<Bundle> bundles;  // The call's offers, combined into one bundle per agent.
  bool whole = true;            // True if every offer in the call was valid.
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
    Slot& bundle = job_allocations_on(m, record.agent).bundle;
    if (bundle == kNoSlot) {
      bundle = static_cast<Slot>(pool.bundles.size());
      pool.bundles.push_back({.framework = framework, .agent = record.agent, .role = record.role});
    }
    take_offer(m, offer, pool.bundles[bundle]);
  }
  return pool;
}

// Returns one task description whose resources are the sum of the tasks that `asked` puts on each
// agent. Returns null if `asked` is invalid.
Ref<TaskInfo> joined_tasks(const AllotmentPart& asked) {
  if (!asked.task || asked.task->executor || asked.task->group ||
      asked.tasks > kTasksOfJobPartMax ||
      asked.first + std::uint64_t{asked.tasks} * asked.agents.size() > UINT32_MAX ||
      !validate_taken(asked.task->resources) || !validate_taken(asked.resources) ||
      !asked.resources->shared().empty()) {
    return nullptr;
  }
  Resources rest = *asked.resources;
  for (std::uint32_t i = 0; i < asked.tasks; ++i) {
    if (!rest.contains(*asked.task->resources)) return nullptr;
    rest.subtract(*asked.task->resources);
  }
  if (!rest.empty()) return nullptr;
  TaskInfo joined = *asked.task;
  joined.resources = asked.resources;
  return make_ref(std::move(joined));
}

bool hold_part(State& m, Pool& pool, const AllotmentPart& asked, std::uint32_t nth,
               const Ref<TaskInfo>& joined, Time now) {
  const Slot agent = m.agents.find(asked.agents[nth]);
  if (agent == kNoSlot || job_allocations_on(m, agent).bundle == kNoSlot) return false;
  Bundle& bundle = pool.bundles[job_allocations_on(m, agent).bundle];
  if (!bundle.remainder.contains(*asked.resources)) return false;
  bundle.remainder.subtract(*asked.resources);
  if (!bundle.shapes.empty()) take_copies(bundle, *asked.resources, asked.tasks);
  add_job_part(m,
               {.record = {.name = joined->name,
                           .info = joined,
                           .agent = agent,
                           .framework = bundle.framework,
                           .role = bundle.role,
                           .state = TaskState::Running},
                .task_info = asked.task,
                .job = asked.job,
                .first = asked.first + nth * asked.tasks,
                .tasks = asked.tasks},
               now);
  return true;
}

// Ends the tasks that `asked` names on its `nth` agent. Returns false if the framework has none of
// these tasks on that agent.
bool end_part(State& m, Slot framework, const EndAllotment& call, const AllotmentPart& asked,
              std::size_t nth, Time now) {
  const Slot agent = m.agents.find(asked.agents[nth]);
  if (agent == kNoSlot) return false;
  const std::uint64_t from = asked.first + std::uint64_t{asked.tasks} * nth;
  const std::uint64_t to = from + asked.tasks;
  std::vector<Slot>& parts = job_allocations_on(m, agent).parts;
  bool found = false;
  for (std::size_t i = 0; i < parts.size();) {
    const Slot slot = parts[i];
    const JobPart& part = m.allotments->parts[slot];
    const std::uint32_t end = part.first + part.tasks;
    if (part.record.framework != framework || part.job != asked.job ||
        std::max<std::uint64_t>(from, part.first) >= std::min<std::uint64_t>(to, end)) {
      ++i;
      continue;
    }
    found = true;
    if (part.first < from || to < end) {
      cut_job_part(m, slot,
                   static_cast<std::uint32_t>((part.first < from ? from : to) - part.first));
    } else if (call.later) {
      if (m.preemption) note_killed(m, slot | kJobPartBit, Duration{}, now);
      ++i;
    } else {
      parts[i] = parts.back();
      parts.pop_back();
      end_job_part(m, slot, call.state, now);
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
    const AllotmentPart& asked = call.parts[i];
    const Ref<TaskInfo> joined = allowed ? joined_tasks(asked) : nullptr;
    const TaskState state = joined && !pool.whole ? TaskState::Dropped : TaskState::Error;
    for (std::uint32_t agent = 0; agent < asked.agents.size(); ++agent) {
      if (joined && hold_part(m, pool, asked, agent, joined, turn.now)) continue;
      answer.refusals.push_back({i, agent, state});
    }
  }
  for (Bundle& bundle : pool.bundles) {
    job_allocations_on(m, bundle.agent).bundle = kNoSlot;
    settle(m, bundle, call.refuse, turn);
  }
  m.stats.refusals += answer.refusals.size();
  const FrameworkRecord& caller = m.frameworks[framework];
  if (caller.state == FrameworkState::Connected) turn.out.send(caller.session, std::move(answer));
}

void on(State& m, const EndAllotment& call, Slot framework, const Turn& turn) {
  for (const AllotmentPart& asked : call.parts) {
    for (std::size_t i = 0; i < asked.agents.size(); ++i) {
      if (!end_part(m, framework, call, asked, i, turn.now)) ++m.stats.ignored;
    }
  }
}

std::vector<Slot> end_allotments_on_agent(State& m, Slot agent, Time now) {
  std::vector<Slot> owners;
  if (!m.allotments) return owners;
  for (const Slot part : std::exchange(job_allocations_on(m, agent).parts, {})) {
    const Slot owner = m.allotments->parts[part].record.framework;
    if (std::ranges::count(owners, owner) == 0) owners.push_back(owner);
    end_job_part(m, part, TaskState::Lost, now);
  }
  return owners;
}

void end_allotments_of_framework(State& m, Slot framework, Time now) {
  for (const Slot part : job_parts_of(m, framework)) {
    std::erase(job_allocations_on(m, m.allotments->parts[part].record.agent).parts, part);
    end_job_part(m, part, TaskState::Killed, now);
  }
}

}  // namespace meseta::master
