#include "tests/oracles/victims_oracle.hpp"

#include <algorithm>

#include "engine/demand/copy.hpp"

namespace meseta {

namespace {

// Calls `visit(task, resources)` for each task that stays, and once for each executor that stays.
template <class Visit>
void for_each_use(const PreemptionCase& c, const VictimNames& ended, Visit visit) {
  std::set<Text> executors;
  for (const PreemptionCase::Task& task : c.tasks) {
    const bool stays = !ended.contains(task.info.name.str());
    if (stays) visit(task.info, *task.info.resources);
    const Ref<ExecutorInfo>& executor = task.info.executor;
    if (executor && (stays || executor->custom) && executors.insert(executor->name).second)
      visit(task.info, executor->resources);
  }
}

// The unreserved CPUs that `own` can take without adding to what other guarantees lack.
Quantity cpus_not_kept(const PreemptionCase& c) {
  Quantity spare;
  for (std::uint32_t i = 0; i < c.agents.size(); ++i)
    spare += free_without(c, i, {}).unreserved().cpus();
  Quantity own;
  for (const auto& [role, guarantee] : c.guarantees) {
    if (role == Text("own") && c.lends) continue;
    const Quantity unused = std::max(Quantity{}, guarantee - consumed_without(c, role, {}));
    spare -= unused;
    if (role == Text("own")) own = unused;
  }
  return own + std::max(spare, Quantity{});
}

bool calls_loan_back(const PreemptionCase& c, std::uint32_t agent) {
  const Text own("own");
  const Resources wanted = c.shape.resources.unreserved();
  if (!c.lends || wanted.gpus() > Quantity{} ||
      consumed_without(c, own, {}) + wanted.cpus() > c.guarantees.at(own))
    return false;
  const Resources free = free_without(c, agent, {}).allocatable_to("own");
  const Quantity reserved = free.reserved().cpus() - c.shape.resources.reserved().cpus();
  return free.cpus() < c.shape.resources.cpus() ||
         cpus_not_kept(c) + std::max(reserved, Quantity{}) < wanted.cpus();
}

bool is_offered_after(const PreemptionCase& c, std::uint32_t agent, const VictimNames& victims) {
  const Resources free = free_without(c, agent, victims);
  const std::optional<Resources> copy = copy_of(c.shape, free.allocatable_to("own"), 0);
  if (!copy || c.host.value_or(agent) != agent) return false;
  for (const auto& [role, guarantee] : c.guarantees) {
    const Quantity least = std::min(guarantee, consumed_without(c, role, {}));
    if (role != Text("own") && consumed_without(c, role, victims) < least) return false;
  }
  const Quantity taken = copy->unreserved().cpus();
  if (c.limit && consumed_without(c, Text("own"), victims) + taken > *c.limit) return false;
  return taken <= cpus_not_kept(c) + (free - free_without(c, agent, {})).unreserved().cpus();
}

double work_lost_by(const PreemptionCase& c, const PreemptionCase::Task& task) {
  Quantities cluster;
  for (const Resources& total : c.agents) cluster += total.scalars();
  double share = 0;
  task.info.resources->scalars().for_each([&](const ResourceName& name, Quantity amount) {
    share = std::max(
        share, static_cast<double>(amount.milli) / static_cast<double>(cluster.get(name).milli));
  });
  return share * static_cast<double>(task.age / seconds(1));
}

}  // namespace

Resources free_without(const PreemptionCase& c, std::uint32_t agent, const VictimNames& ended) {
  Resources free = c.agents[agent];
  for_each_use(c, ended, [&](const TaskInfo& task, const Resources& used) {
    if (task.agent.number == agent) free -= used;
  });
  return free;
}

Quantity consumed_without(const PreemptionCase& c, const Text& role, const VictimNames& ended) {
  Quantity cpus;
  for (const Resources& total : c.agents) cpus += total.reserved_to(role.view()).cpus();
  for_each_use(c, ended, [&](const TaskInfo& task, const Resources& used) {
    if (task.role == role) cpus += used.unreserved().cpus();
  });
  return cpus;
}

std::optional<PlainCost> cost_of_victims(const PreemptionCase& c, std::uint32_t agent,
                                         const VictimNames& victims) {
  PlainCost cost;
  std::map<Text, std::uint32_t> away;
  for (const PreemptionCase::Task& task : c.tasks) {
    const TaskInfo& info = task.info;
    if (!victims.contains(info.name.str())) continue;
    if (info.agent.number != agent) return std::nullopt;
    if (info.away && ++away[info.role] > info.away->away_max) return std::nullopt;
    std::pair level{kPriorityMin, std::int64_t{0}};
    bool borrowed = false;
    for (const PreemptionCase::Task& member : c.tasks) {
      if (&member != &task && !(info.group && info.group == member.info.group)) continue;
      if (!victims.contains(member.info.name.str())) return std::nullopt;
      level = std::max(level, {member.info.priority.value_or(0), member.rank});
      borrowed = borrowed || member.info.resources->unreserved().cpus() > Quantity{};
    }
    if (level.first >= c.shape.priority &&
        !(borrowed && info.role != Text("own") && calls_loan_back(c, agent)))
      return std::nullopt;
    cost.tasks.push_back(level);
    cost.lost += work_lost_by(c, task);
  }
  std::sort(cost.tasks.rbegin(), cost.tasks.rend());
  return is_offered_after(c, agent, victims) ? std::optional(cost) : std::nullopt;
}

std::optional<PlainCost> cheapest_victims(const PreemptionCase& c) {
  std::optional<PlainCost> best;
  for (std::uint32_t agent = 0; agent < c.agents.size(); ++agent) {
    std::vector<VictimNames> sets(1);
    for (const PreemptionCase::Task& task : c.tasks) {
      if (task.info.agent.number != agent) continue;
      for (VictimNames larger : std::vector(sets)) {
        larger.insert(task.info.name.str());
        sets.push_back(larger);
      }
    }
    for (const VictimNames& victims : sets) {
      const std::optional<PlainCost> cost = cost_of_victims(c, agent, victims);
      if (cost && (!best || *cost < *best)) best = cost;
    }
  }
  return best;
}

}  // namespace meseta
