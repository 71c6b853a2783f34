#include "planning/dry_run/cluster_image.hpp"

#include <algorithm>
#include <cmath>

#include "engine/base/try.hpp"
#include "engine/resources/text_form.hpp"
#include "planning/dry_run/image_settings.hpp"
#include "planning/import/master_pages.hpp"
#include "text/readable.hpp"

namespace meseta::planning {

namespace {

// What an image takes from /state, as GET_STATE lacks priorities and flags.
struct StatePage final : MasterStateHandler {
  struct Rank {
    Time since;
    std::optional<Priority> priority;
  };

  void add_flags(MasterFlags all) override { flags = std::move(all); }

  void add_agent(MasterAgent agent) override {
    if (!agent.connected) return;
    AgentInfo info{.hostname = Text(agent.hostname)};
    for (const auto& [name, value] : agent.attributes) {
      const auto one = parse_attributes(name + ":" + value);
      if (one && !one->list.empty()) info.attributes.list.push_back(one->list.front());
    }
    info.domain = Text(agent.region + (agent.zone.empty() ? "" : "/") + agent.zone);
    info.ip = Text(agent.ip);
    connected[agent.id] = std::move(info);
  }

  void add_recovered_agent(const std::string& /*hostname*/) override { ++recovered; }
  void add_framework(MasterFramework one) override { frameworks.push_back(std::move(one)); }

  void add_task(MasterTask task) override {
    ranks[{task.framework, task.id}] = {
        Time{} + milliseconds(std::llround(task.since_seconds * 1000)), task.priority};
    // Only a master that preempts shows a priority of 0 that it has not lowered to that.
    shows_preemption = shows_preemption || (task.priority == 0 && !task.asked_other_priority);
  }

  MasterFlags flags;
  bool shows_preemption = false;
  std::map<std::string, AgentInfo> connected;  // By id.
  std::size_t recovered = 0;
  std::vector<MasterFramework> frameworks;
  std::map<std::pair<std::string, std::string>, Rank> ranks;  // By framework and task.
};

// Makes the agents and tasks of an image from GET_STATE, which has their exact resources.
class ImageBuilder final : public MasterStateHandler {
 public:
  ImageBuilder(StatePage& page, ClusterImage& into)
      : page_(page), into_(into), absent_(page.recovered) {
    for (const MasterFramework& framework : page.frameworks) {
      FrameworkInfo& info = into_.frameworks[framework_of(framework.id).number].info;
      info.name = Text(framework.name);
      info.principal = Text(framework.principal);
      for (const std::string& role : framework.roles) info.roles.emplace_back(role);
    }
  }

  void add_agent(MasterAgent agent) override {
    const Resources total = exact(agent.resources);
    const Resources used = exact(agent.used);
    auto info = page_.connected.extract(agent.id);
    if (!info || total.empty()) {
      ++absent_;
      return;
    }
    info.mapped().resources = total.non_revocable();
    const AgentId id{kImageEpoch, static_cast<std::uint32_t>(into_.agents.size())};
    const bool offered = !agent.drained && !agent.deactivated;
    if (!offered) into_.records.emplace_back(AgentDeactivated{id});
    if (agent.drained) into_.records.emplace_back(AgentDraining{.agent = id, .since = into_.now});
    agents_[agent.id] = id.number;
    into_.agents.push_back(
        {.id = agent.id,
         .registration = {.agent = id, .info = make_ref(std::move(info.mapped())), .total = total},
         .offered = offered,
         .unseen = used});
  }

  void add_executor(MasterExecutor executor) override {
    ImageAgent* const agent = find_agent(executor.agent);
    if (agent == nullptr) return;
    agent->registration.executors.push_back(
        {framework_of(executor.framework, role_of(executor.resources)),
         make_ref(ExecutorInfo{.name = Text(executor.id),
                               .resources = take_resources(executor.resources, *agent),
                               .custom = executor.custom})});
  }

  void add_task(MasterTask task) override {
    ImageAgent* const agent = find_agent(task.agent);
    if (agent == nullptr || !task.live()) return;
    const std::string role = role_of(task.resources);
    const FrameworkId framework = framework_of(task.framework, role);
    TaskInfo info{.name = Text(task.id),
                  .agent = agent->registration.agent,
                  .resources = make_ref(take_resources(task.resources, *agent)),
                  .role = Text(role)};
    const StatePage::Rank rank = page_.ranks[{task.framework, task.id}];
    info.priority = rank.priority;
    for (const RegisterAgent::Hosted& one : agent->registration.executors) {
      if (one.framework == framework && one.executor->name.view() == task.executor)
        info.executor = one.executor;
    }
    const bool killing = task.state == MasterTask::State::Killing;
    agent->registration.tasks.push_back({.framework = framework,
                                         .task = make_ref(std::move(info)),
                                         .state = killing ? TaskState::Killing : TaskState::Running,
                                         .since = rank.since});
  }

  // After the last task.
  Result<void> finish() {
    if (error_) return refuse(error_->message);
    if (absent_ > 0) {
      into_.gaps.push_back(counted(absent_, "agent") +
                           " without a connection, or without resources that you may see");
    }
    return {};
  }

  // Unseen tasks become executors of their own, which no master preempts. Quotas must count them,
  // so each role gets as much of them as it uses beyond its visible tasks.
  void add_unseen(const MasterRoles& roles) {
    std::map<std::string, Quantities> owed;
    for (const auto& [role, amounts] : roles.allocated) {
      for (const auto& [name, milli] : amounts) owed[role].set(ResourceName(name), Quantity{milli});
    }
    for (auto& [role, amounts] : owed) amounts -= used_[role];
    Quantities all;
    std::size_t agents = 0;
    for (ImageAgent& agent : into_.agents) {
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
  FrameworkId framework_of(const std::string& id, const std::string& role = "") {
    const auto [found, fresh] =
        frameworks_.try_emplace({id, id.empty() ? role : ""}, into_.frameworks.size());
    if (fresh) into_.frameworks.push_back({.id = id, .info = {.name = Text(id)}});
    std::vector<Text>& roles = into_.frameworks[found->second].info.roles;
    if (!role.empty() && std::find(roles.begin(), roles.end(), Text(role)) == roles.end())
      roles.emplace_back(role);
    return {kImageEpoch, static_cast<std::uint32_t>(found->second)};
  }

  static std::string role_of(const MasterResources& held) {
    return held.role.empty() ? "*" : held.role;
  }

  ImageAgent* find_agent(const std::string& id) {
    const auto found = agents_.find(id);
    return found == agents_.end() ? nullptr : &into_.agents[found->second];
  }

  Resources exact(const MasterResources& resources) {
    Result<Resources> read = resources.exact();
    if (!read && !error_) error_ = read.error();
    return std::move(read).value_or(Resources());
  }

  Resources take_resources(const MasterResources& held, ImageAgent& agent) {
    const Resources resources = exact(held);
    // The agent is shown without the reservations of roles that the caller may not see.
    Resources visible = resources.filter(
        [&](const Resource& one) { return agent.registration.total.contains(Resources(one)); });
    agent.unseen.subtract_saturating(visible);
    used_[role_of(held)] += resources.scalars();
    return visible;
  }

  void hold(ImageAgent& agent, const std::string& role, const Resources& resources) {
    if (resources.empty()) return;
    auto& executors = agent.registration.executors;
    executors.push_back({framework_of("", role),
                         make_ref(ExecutorInfo{.name = Text(std::to_string(executors.size())),
                                               .resources = resources,
                                               .custom = true})});
  }

  StatePage& page_;
  ClusterImage& into_;
  std::size_t absent_;
  std::optional<Refusal> error_;
  std::map<std::string, std::size_t> agents_;
  std::map<std::pair<std::string, std::string>, std::size_t> frameworks_;  // By id, or by role.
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
  // The reader objects to sums that are too large and to hidden resources. An image uses no sums,
  // and counts an agent without resources as absent.
  std::optional<Refusal> ignored;
  const auto state = ask("/state");
  TRY(state);
  StatePage page;
  read_master_state(*state, page, ignored);
  apply_master_flags(page.flags, page.shows_preemption, cluster);

  const auto answer = ask("GET_STATE");
  TRY(answer);
  ImageBuilder builder(page, cluster);
  read_master_state(*answer, builder, ignored);
  TRY(builder.finish());
  for (ImageAgent& agent : cluster.agents) form_groups(agent.registration);

  const auto roles_page = ask("/roles");
  TRY(roles_page);
  std::optional<Refusal> error;
  const MasterRoles roles = read_master_roles(*roles_page, error).value_or(MasterRoles());
  if (error) return refuse(error->message);
  TRY(apply_master_roles(roles, cluster));
  builder.add_unseen(roles);

  if (const auto schedule = ask("/maintenance/schedule")) {
    cluster.records.emplace_back(read_master_schedule(*schedule));
  } else {
    cluster.gaps.push_back("the maintenance schedule: " + schedule.error().message);
  }
  return cluster;
}

}  // namespace meseta::planning
