#include "planning/dry_run/cluster_image.hpp"

#include <algorithm>
#include <array>
#include <cmath>

#include "engine/base/try.hpp"
#include "engine/resources/json_form.hpp"
#include "engine/resources/text_form.hpp"
#include "planning/dry_run/present_settings.hpp"
#include "text/readable.hpp"

namespace meseta::planning {

namespace {

Result<Resources> exact_resources(Json object, std::string_view key) {
  if (list_in(object, key).empty()) return Resources();
  return parse_resources_json(value_text(object_in(object, key)));
}

AgentInfo present_info(Json agent) {
  AgentInfo info{.hostname = Text(text_in(agent, "hostname"))};
  for (const auto& [name, value] : members_in(agent, "attributes")) {
    const auto one = parse_attributes(name + ":" + value_text(value));
    if (one && !one->list.empty()) info.attributes.list.push_back(one->list.front());
  }
  const std::string zone = text_in(agent, "/domain/fault_domain/zone/name");
  info.domain =
      Text(text_in(agent, "/domain/fault_domain/region/name") + (zone.empty() ? "" : "/") + zone);
  const std::string pid = text_in(agent, "pid");
  const std::size_t ip = pid.find('@') + 1;
  info.ip = Text(pid.substr(ip, pid.rfind(':') - ip));
  return info;
}

// Only /state has priorities and flags, and only GET_STATE has the exact resources of tasks.
class PresentReader {
 public:
  explicit PresentReader(ClusterImage& into) : into_(into) {}

  void read_page(Json state) {
    absent_ = list_in(state, "recovered_slaves").size();
    for (const Json agent : list_in(state, "slaves")) {
      const bool connected = json_at(agent, "connected")
                                 ? is_set(agent, "connected")
                                 : is_set(agent, "active") || is_set(agent, "deactivated");
      if (connected) infos_[text_in(agent, "id")] = present_info(agent);
    }
    for (const Json framework : list_in(state, "frameworks")) {
      const std::string id = text_in(framework, "id");
      FrameworkInfo& info = into_.frameworks[framework_of(id).number].info;
      info.name = Text(text_in(framework, "name"));
      info.principal = Text(text_in(framework, "principal"));
      for (const std::string& role : texts_in(framework, "roles")) info.roles.emplace_back(role);
      for (const Json task : list_in(framework, "tasks")) {
        Rank& rank = ranks_[{id, text_in(task, "id")}];
        rank.since =
            Time{} + milliseconds(std::llround(number_in(task, "/statuses/0/timestamp") * 1000));
        if (const auto priority = integer_in(task, "priority"))
          rank.priority = static_cast<Priority>(*priority);
      }
    }
  }

  Result<void> read_answer(Json state) {
    for (const Json agent : list_in(state, "/get_agents/agents")) TRY(add_agent(agent));
    for (const Json one : list_in(state, "/get_executors/executors")) TRY(add_executor(one));
    for (const Json task : list_in(state, "/get_tasks/tasks")) TRY(add_task(task));
    if (absent_ > 0) {
      into_.gaps.push_back(counted(absent_, "agent") +
                           " without a connection, or without resources that you may see");
    }
    return {};
  }

  // Unseen tasks become executors of their own, which no master preempts. Quotas must count them,
  // so each role gets as much of them as it uses beyond its visible tasks.
  void add_unseen(Json roles) {
    std::map<std::string, Quantities> owed;
    for (const Json role : list_in(roles, "roles")) {
      for (const auto& [name, amount] : members_in(role, "allocated")) {
        owed[text_in(role, "name")].set(ResourceName(name),
                                        Quantity{std::llround(number_in(amount, "") * 1000)});
      }
    }
    for (auto& [role, amounts] : owed) amounts -= used_[role];
    Quantities all;
    std::size_t agents = 0;
    for (PresentAgent& agent : into_.agents) {
      if (agent.unseen.empty()) continue;
      ++agents;
      all += agent.unseen.scalars();
      Resources left = agent.unseen;
      for (auto& [role, amounts] : owed) {
        if (amounts.empty()) continue;
        const Resources part = left.allocatable_to(role).shrink_to(amounts);
        amounts -= part.scalars();
        left.subtract_saturating(part);
        hold(agent, role, part);
      }
      for (const Resource& rest : left.list())
        hold(agent, std::string(rest.role()), Resources(rest));
    }
    if (agents == 0) return;
    into_.hides_victims = into_.hides_victims || into_.options.preemption.enabled;
    into_.gaps.push_back("tasks that you may not see; they keep " + to_string(all) + " on " +
                         counted(agents, "agent") + ", and are never preempted");
  }

 private:
  struct Rank {
    Time since;
    std::optional<Priority> priority;
  };

  FrameworkId framework_of(const std::string& id, const std::string& role = "") {
    const auto [found, fresh] =
        frameworks_.try_emplace({id, id.empty() ? role : ""}, into_.frameworks.size());
    if (fresh) into_.frameworks.push_back({.id = id, .info = {.name = Text(id)}});
    std::vector<Text>& roles = into_.frameworks[found->second].info.roles;
    if (!role.empty() && std::find(roles.begin(), roles.end(), Text(role)) == roles.end())
      roles.emplace_back(role);
    return {kPresentEpoch, static_cast<std::uint32_t>(found->second)};
  }

  static std::string role_in(Json user) {
    const std::string role = text_in(user, "/resources/0/allocation_info/role");
    return role.empty() ? "*" : role;
  }

  PresentAgent* agent_in(Json object) {
    const auto found = agents_.find(text_in(object, "/agent_id/value"));
    return found == agents_.end() ? nullptr : &into_.agents[found->second];
  }

  Result<Resources> take_resources(Json user, PresentAgent& agent) {
    auto resources = exact_resources(user, "resources");
    TRY(resources);
    // The agent is shown without the reservations of roles that the caller may not see.
    Resources visible = resources->filter(
        [&](const Resource& one) { return agent.registration.total.contains(Resources(one)); });
    agent.unseen.subtract_saturating(visible);
    used_[role_in(user)] += resources->scalars();
    return visible;
  }

  void hold(PresentAgent& agent, const std::string& role, const Resources& resources) {
    if (resources.empty()) return;
    auto& executors = agent.registration.executors;
    executors.push_back({framework_of("", role),
                         make_ref(ExecutorInfo{.name = Text(std::to_string(executors.size())),
                                               .resources = resources,
                                               .custom = true})});
  }

  Result<void> add_agent(Json agent) {
    const auto total = exact_resources(agent, "total_resources");
    TRY(total);
    const auto used = exact_resources(agent, "allocated_resources");
    TRY(used);
    auto info = infos_.extract(text_in(agent, "/agent_info/id/value"));
    if (!info || total->empty()) {
      ++absent_;
      return {};
    }
    info.mapped().resources = total->non_revocable();
    const AgentId id{kPresentEpoch, static_cast<std::uint32_t>(into_.agents.size())};
    const bool drained = json_at(agent, "drain_info").has_value();
    const bool offered = !drained && !is_set(agent, "deactivated");
    if (!offered) into_.wishes.emplace_back(AgentDeactivated{id});
    if (drained) into_.wishes.emplace_back(AgentDraining{.agent = id, .since = into_.now});
    agents_[info.key()] = id.number;
    into_.agents.push_back(
        {.id = info.key(),
         .registration = {.agent = id, .info = make_ref(std::move(info.mapped())), .total = *total},
         .offered = offered,
         .unseen = *used});
    return {};
  }

  Result<void> add_executor(Json entry) {
    PresentAgent* const agent = agent_in(entry);
    if (agent == nullptr) return {};
    const Json info = object_in(entry, "executor_info");
    const auto resources = take_resources(info, *agent);
    TRY(resources);
    agent->registration.executors.push_back(
        {framework_of(text_in(info, "/framework_id/value"), role_in(info)),
         make_ref(ExecutorInfo{.name = Text(text_in(info, "/executor_id/value")),
                               .resources = *resources,
                               .custom = text_in(info, "type") != "DEFAULT"})});
    return {};
  }

  Result<void> add_task(Json task) {
    constexpr std::array kLive{"TASK_STAGING", "TASK_STARTING", "TASK_RUNNING", "TASK_KILLING"};
    const std::string state = text_in(task, "state");
    PresentAgent* const agent = agent_in(task);
    if (agent == nullptr || std::find(kLive.begin(), kLive.end(), state) == kLive.end()) return {};
    const auto resources = take_resources(task, *agent);
    TRY(resources);
    const std::string owner = text_in(task, "/framework_id/value");
    const FrameworkId framework = framework_of(owner, role_in(task));
    TaskInfo info{.name = Text(text_in(task, "/task_id/value")),
                  .agent = agent->registration.agent,
                  .resources = make_ref(*resources),
                  .role = Text(role_in(task))};
    const Rank rank = ranks_[{owner, info.name.str()}];
    info.priority = rank.priority;
    const Text executor(text_in(task, "/executor_id/value"));
    for (const RegisterAgent::Hosted& one : agent->registration.executors) {
      if (one.framework == framework && one.executor->name == executor)
        info.executor = one.executor;
    }
    agent->registration.tasks.push_back(
        {.framework = framework,
         .task = make_ref(std::move(info)),
         .state = state == "TASK_KILLING" ? TaskState::Killing : TaskState::Running,
         .since = rank.since});
    return {};
  }

  ClusterImage& into_;
  std::size_t absent_ = 0;
  std::map<std::string, AgentInfo> infos_;
  std::map<std::string, std::size_t> agents_;
  std::map<std::pair<std::string, std::string>, std::size_t> frameworks_;  // By id, or by role.
  std::map<std::pair<std::string, std::string>, Rank> ranks_;              // By framework and task.
  std::map<std::string, Quantities> used_;                                 // By role.
};

// No page shows groups. The tasks of a built-in executor are taken for one.
void form_groups(RegisterAgent& agent) {
  for (const RegisterAgent::Hosted& hosted : agent.executors) {
    if (hosted.executor->custom) continue;
    TaskGroup names;
    for (const RegisterAgent::Running& one : agent.tasks) {
      if (one.task->executor.same(hosted.executor)) names.tasks.push_back(one.task->name);
    }
    const Ref<TaskGroup> group = make_ref(std::move(names));
    for (RegisterAgent::Running& one : agent.tasks) {
      if (!one.task->executor.same(hosted.executor)) continue;
      TaskInfo member = *one.task;
      member.group = group;
      one.task = make_ref(std::move(member));
    }
  }
}

}  // namespace

Result<ClusterImage> read_cluster_image(const AskMaster& ask, Time now) {
  ClusterImage cluster{.now = now};
  PresentReader reader(cluster);
  const auto page = ask("/state");
  TRY(page);
  read_present_flags(*page, cluster);
  reader.read_page(*page);
  const auto answer = ask("GET_STATE");
  TRY(answer);
  TRY(reader.read_answer(object_in(*answer, "get_state")));
  for (PresentAgent& agent : cluster.agents) form_groups(agent.registration);
  const auto roles = ask("/roles");
  TRY(roles);
  TRY(read_present_roles(*roles, cluster));
  reader.add_unseen(*roles);
  if (const auto schedule = ask("/maintenance/schedule")) {
    read_present_maintenance(*schedule, cluster);
  } else {
    cluster.gaps.push_back("the maintenance schedule: " + schedule.error().message);
  }
  return cluster;
}

}  // namespace meseta::planning
