#include "backends/linux/services/master/cluster_survey.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "api/codec/ids.hpp"
#include "api/service_task.hpp"
#include "backends/linux/daemon/endpoints/namespace_mark.hpp"
#include "backends/linux/io/store/held_framework.hpp"
#include "backends/linux/services/master/entry_format.hpp"
#include "services/offer_share.hpp"

namespace meseta {

namespace {

// Returns the framework in `slot`, or null if there is none, if it is not stored yet, or if it is
// being removed.
const FrameworkRecord* stored_framework(const Master& master, Slot slot) {
  if (slot == kNoSlot) return nullptr;
  const FrameworkRecord& record = master.frameworks()[slot];
  return record.info && record.state != FrameworkState::Removing ? &record : nullptr;
}

SeenFramework seen_framework(const FrameworkRecord& record) {
  SeenFramework seen{.id = known_as(record.id, record.info),
                     .name = record.info->name.str(),
                     .principal = record.info->principal.str(),
                     .user = record.info->user.str(),
                     .has_tasks = !record.tasks.empty()};
  for (const Text& role : record.info->roles) seen.roles.push_back(role.str());
  return seen;
}

// Returns the name of the framework that created a volume, such as `shop` for the id `shop.db.0`.
std::string creator_of_volume(std::string_view id) {
  id = id.substr(0, id.rfind('.'));
  return std::string(id.substr(0, id.rfind('.')));
}

}  // namespace

std::vector<FrameworkId> ClusterSurvey::marked_frameworks() const {
  std::vector<FrameworkId> ids;
  for (const auto& [id, info] : master_.registry().frameworks()) {
    if (is_namespace(info)) ids.push_back(id);
  }
  return ids;
}

std::vector<SeenVolume> ClusterSurvey::volumes() const {
  std::vector<SeenVolume> all;
  for (const Slot slot : master_.agents().ordered()) {
    const AgentRecord& agent = master_.agents()[slot];
    if (!agent.accounted) continue;
    const Registry::Agent* const stored = master_.registry().agent(agent.id);
    const bool offered =
        agent.state == AgentState::Registered && stored != nullptr && !stored->deactivated;
    master_.allocator()->total(agent.id).for_each([&](const Resource& disk) {
      if (!disk.persistent_volume() || services::volume_mark(disk).empty()) return;
      const std::string id = disk.disk->persistence_id.str();
      all.push_back({.mark = std::string(services::volume_mark(disk)),
                     .name = creator_of_volume(id),
                     .principal = disk.reservations->back().principal.str(),
                     .shown = {id, agent.info->hostname.str()},
                     .role = disk.reservations->back().role.str(),
                     .offered = offered});
    });
  }
  if (all.empty()) return all;
  std::set<std::pair<std::string_view, std::string_view>> others;
  for (const auto& [id, info] : master_.registry().frameworks()) {
    if (!is_namespace(info)) others.emplace(info->name.view(), info->principal.view());
  }
  std::erase_if(all, [&](const SeenVolume& one) {
    return others.contains({one.name, one.principal});
  });
  return all;
}

bool ClusterSurvey::may_have_leftovers() {
  const std::uint64_t joins =
      master_.stats().agents_registered + master_.stats().agents_reregistered;
  if (std::exchange(joins_, joins) == joins) return false;
  // A held framework (held_framework.hpp) also counts, because its volumes remain when it is torn
  // down.
  for (const auto& [id, info] : master_.registry().frameworks()) {
    if (is_namespace(info) || info->failover_timeout == kHeldFailoverTimeout) return true;
  }
  return !volumes().empty();
}

void ClusterSurvey::add_tasks(const AgentRecord& agent, ClusterUpdate& update) const {
  master_.task_table().for_each(agent.tasks, [&](Slot slot) {
    const TaskRecord& task = master_.task_table()[slot];
    const FrameworkRecord& owner = master_.frameworks()[task.framework];
    if (is_namespace(owner.info))
      update.tasks[known_as(owner.id, owner.info)].push_back(task.info->name.str());
  });
}

void ClusterSurvey::add_agents(ClusterUpdate& update) {
  const std::vector<Agent> before = std::exchange(agents_, {});
  auto old = before.begin();
  for (const Slot slot : master_.agents().ordered()) {
    const AgentRecord& agent = master_.agents()[slot];
    const Registry::Agent* const stored = master_.registry().agent(agent.id);
    if (agent.state != AgentState::Registered || stored == nullptr) continue;
    for (; old != before.end() && old->id < agent.id; ++old)
      update.agents.push_back({to_string(old->id)});
    const Agent was = old != before.end() && old->id == agent.id ? *old++ : Agent();
    const bool offered = !stored->deactivated;
    agents_.push_back({agent.id, agent.session, offered});
    if (was.session == agent.session && was.offered == offered) continue;
    update.agents.push_back({to_string(agent.id), encoded_bytes(*agent.info), offered});
    if (was.session != agent.session) add_tasks(agent, update);
  }
  for (; old != before.end(); ++old) update.agents.push_back({to_string(old->id)});
}

void ClusterSurvey::add_absent_agents(ClusterUpdate& update) {
  std::vector<AgentId> absent;
  for (const auto& [id, stored] : master_.registry().agents()) {
    if (stored.info && !std::ranges::binary_search(agents_, id, {}, &Agent::id))
      absent.push_back(id);
  }
  if (std::exchange(absent_, absent) == absent) return;
  std::vector<std::string>& infos = update.absent_agents.emplace();
  for (const AgentId id : absent)
    infos.push_back(encoded_bytes(*master_.registry().agent(id)->info));
}

ClusterUpdate ClusterSurvey::take_update(std::uint64_t writes) {
  ClusterUpdate update;
  const MasterStats& stats = master_.stats();
  const decltype(counters_) counters{writes, stats.agents_reregistered, master_.agents_reached(),
                                     stats.operations, master_.operations()};
  const bool moves = std::exchange(counters_, counters) != counters;
  // Read the tables on this call and the next one, because a write is counted before the turn in
  // which it takes effect.
  if (std::exchange(counters_changed_, moves) || moves) {
    add_agents(update);
    add_absent_agents(update);
    marked_ = marked_frameworks();
    if (auto found = volumes(); found != volumes_) update.volumes = volumes_ = std::move(found);
  }
  const auto record = [&](FrameworkId id) {
    return stored_framework(master_, master_.frameworks().find(id));
  };
  decltype(busy_) busy;
  for (const FrameworkId id : marked_) {
    if (const FrameworkRecord* const one = record(id)) busy.emplace_back(id, !one->tasks.empty());
  }
  if (std::exchange(busy_, busy) == busy) return update;
  std::vector<SeenFramework>& frameworks = update.frameworks.emplace();
  for (const auto& one : busy) frameworks.push_back(seen_framework(*record(one.first)));
  return update;
}

void ClusterSurvey::fill_order(NamespaceOrder& order, const std::string& framework_id) const {
  if (!framework_id.empty() && master_.registry().removed(api::framework_id(framework_id))) {
    order.removed_id = framework_id;
  }
  const Slot own = order.change.change.resumes() && !framework_id.empty()
                       ? master_.frameworks().find(api::framework_id(framework_id))
                       : kNoSlot;
  if (own != kNoSlot) {
    master_.task_table().for_each(master_.frameworks()[own].tasks, [&](Slot slot) {
      order.change.facts.running.push_back(api::running_task(*master_.task_table()[slot].info));
    });
  }
  const std::optional<Adoption>& adoption = order.change.adoption;
  const Slot adoptee = adoption && !adoption->framework_id.empty()
                           ? master_.frameworks().find(api::framework_id(adoption->framework_id))
                           : kNoSlot;
  for (const Slot slot : master_.frameworks().ordered()) {
    const FrameworkRecord* const other = stored_framework(master_, slot);
    if (other == nullptr || is_namespace(other->info)) continue;
    if (slot == adoptee) {
      order.adoptee = seen_framework(*other);
    } else if (other->info->name.view() == order.change.name &&
               !order.change.excluded_teams.contains(other->info->principal.str())) {
      order.conflicting_id = known_as(other->id, other->info);
    }
  }
}

}  // namespace meseta
