#include "planning/dry_run/cluster_image.hpp"

#include <algorithm>
#include <cmath>
#include <tuple>
#include <unordered_map>

#include "engine/base/try.hpp"
#include "engine/resources/text_form.hpp"
#include "planning/dry_run/image_settings.hpp"
#include "text/readable.hpp"

namespace meseta::planning {

namespace {

// Converts the agent to an AgentInfo without resources. Returns nullopt if the agent is not
// connected.
std::optional<AgentInfo> connected_info(const MasterAgent& agent) {
  if (!agent.connected) return std::nullopt;
  AgentInfo info{.hostname = Text(agent.hostname)};
  for (const auto& [name, value] : agent.attributes) {
    const auto one = parse_attributes(name + ":" + value);
    if (one && !one->list.empty()) info.attributes.list.push_back(one->list.front());
  }
  info.domain = Text(agent.region + (agent.zone.empty() ? "" : "/") + agent.zone);
  info.ip = Text(agent.ip);
  return info;
}

// Builds the agents and tasks of an image from the master's state, which must include their exact
// resources.
class ImageBuilder final : public MasterStateHandler {
 public:
  ImageBuilder(std::string changed, ClusterImage& into)
      : changed_(std::move(changed)), into_(into) {}

  void add_flags(MasterFlags all) override { flags_.merge(all); }
  void add_recovered_agent(const std::string& /*hostname*/) override { ++absent_; }

  void add_framework(MasterFramework framework) override {
    FrameworkInfo& info = into_.frameworks[framework_of(framework.id).number].info;
    info.name = Text(framework.name);
    info.principal = Text(framework.principal);
    for (const std::string& role : framework.roles) framework_of(framework.id, role);
  }

  void add_agent(MasterAgent agent) override {
    const Resources total = exact(agent.resources);
    const Resources used = exact(agent.used);
    auto info = connected_info(agent);
    if (!info || total.empty()) {
      ++absent_;
      return;
    }
    info->resources = total.non_revocable();
    const AgentId id{kImageEpoch, static_cast<std::uint32_t>(into_.agents.size())};
    const bool offered = !agent.drained && !agent.deactivated;
    if (!offered) into_.records.emplace_back(AgentDeactivated{id});
    if (agent.drained) into_.records.emplace_back(AgentDraining{.agent = id, .since = into_.now});
    agents_[agent.id] = id.number;
    into_.agents.push_back(
        {.id = agent.id,
         .registration = {.agent = id, .info = make_ref(*std::move(info)), .total = total},
         .offered = offered,
         .hidden_use = used});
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
    // A task shows a priority of 0 only if the master has preemption enabled, or if the master has
    // lowered the requested priority to 0.
    shows_preemption_ = shows_preemption_ || (task.priority == 0 && !task.asked_other_priority);
    ImageAgent* const agent = find_agent(task.agent);
    if (agent == nullptr || !task.live()) return;
    ++into_.task_count;
    const std::string role = role_of(task.resources);
    const FrameworkId framework = framework_of(task.framework, role);
    Resources resources = take_resources(task.resources, *agent);
    const bool killing = task.state == MasterTask::State::Killing;
    // Aggregate another framework's task if nothing can end it. With preemption, every task shows a
    // priority, so a task without a priority can be ended only by a drain or a pending kill.
    if (task.framework != changed_ && !task.priority && agent->offered && !killing)
      return permanent_use_[{agent->registration.agent, role}].add(resources);
    TaskInfo info{.name = Text(task.id),
                  .agent = agent->registration.agent,
                  .resources = make_ref(std::move(resources)),
                  .role = Text(role)};
    info.priority = task.priority;
    for (const RegisterAgent::Hosted& one : agent->registration.executors) {
      if (one.framework == framework && one.executor->name.view() == task.executor)
        info.executor = one.executor;
    }
    const Time since = Time{} + milliseconds(std::llround(task.since_seconds * 1000));
    agent->registration.tasks.push_back({.framework = framework,
                                         .task = make_ref(std::move(info)),
                                         .state = killing ? TaskState::Killing : TaskState::Running,
                                         .since = since});
  }

  // Completes the image. Call it after the last task has been added.
  Result<void> finish() {
    if (error_) return refuse(error_->message);
    apply_master_flags(flags_, shows_preemption_, into_);
    for (const auto& [key, sum] : permanent_use_)
      hold(into_.agents[key.first.number], key.second, sum);
    if (absent_ > 0) {
      into_.gaps.push_back(counted(absent_, "agent") +
                           " without a connection, or whose resources you are not allowed to see");
    }
    return {};
  }

  // Adds placeholder executors for the resources of tasks that the caller may not see. The master
  // never preempts these executors. Quotas must count the hidden resources, so each role is
  // assigned as much of them as it uses in addition to its visible tasks.
  void add_hidden_use(const MasterRoles& roles) {
    std::map<std::string, Quantities> owed;
    for (const auto& [role, amounts] : roles.allocated) {
      for (const auto& [name, milli] : amounts) owed[role].set(ResourceName(name), Quantity{milli});
    }
    for (auto& [role, amounts] : owed) amounts -= used_[role];
    Quantities all;
    std::size_t agents = 0;
    for (ImageAgent& agent : into_.agents) {
      if (agent.hidden_use.empty()) continue;
      ++agents;
      all += agent.hidden_use.scalars();
      Resources left = agent.hidden_use;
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
    into_.gaps.push_back("tasks that you are not allowed to see; they hold " + to_string(all) +
                         " on " + counted(agents, "agent") + ", and are never preempted");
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
    if (!resources.list) return {};
    // Cache the parsed resources, because many tasks have identical resources.
    if (parsed_.size() == kParsedMax) parsed_.clear();
    const auto [found, fresh] = parsed_.try_emplace(value_text(*resources.list));
    if (!fresh) return found->second;
    Result<Resources> read = resources.exact();
    if (!read && !error_) error_ = read.error();
    return found->second = std::move(read).value_or(Resources());
  }

  Resources take_resources(const MasterResources& held, ImageAgent& agent) {
    const Resources resources = exact(held);
    // Keep only the resources that are part of the agent's total. That total omits the reservations
    // of roles that the caller may not see.
    Resources visible = resources.filter(
        [&](const Resource& one) { return agent.registration.total.contains(Resources(one)); });
    agent.hidden_use.subtract_saturating(visible);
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

  static constexpr std::size_t kParsedMax = 10'000;

  std::string changed_;
  ClusterImage& into_;
  MasterFlags flags_;
  bool shows_preemption_ = false;
  std::size_t absent_ = 0;
  // A cache of parsed resources, keyed by their JSON text.
  std::unordered_map<std::string, Resources> parsed_;
  // The summed resources of the tasks that nothing can end, keyed by agent and role.
  std::map<std::pair<AgentId, std::string>, Resources> permanent_use_;
  std::optional<Refusal> error_;
  std::map<std::string, std::size_t> agents_;
  // The index of each framework in the image. The key is (id, "") for a real framework, and ("",
  // role) for a placeholder.
  std::map<std::pair<std::string, std::string>, std::size_t> frameworks_;
  // The resources that visible tasks and executors use, keyed by role.
  std::map<std::string, Quantities> used_;
};

// Merges two views of an older master's state. Such a master shows exact resources only in
// GET_STATE, and flags and priorities only in /state. This handler is given /state first. It then
// forwards the entries of GET_STATE to `next`, completed with the fields from /state.
class JoinedStates final : public MasterStateHandler {
 public:
  explicit JoinedStates(MasterStateHandler& next) : next_(next) {}

  void begin_answer() { in_answer_ = true; }

  void add_flags(MasterFlags flags) override { next_.add_flags(std::move(flags)); }
  void add_recovered_agent(const std::string& hostname) override {
    if (!in_answer_) next_.add_recovered_agent(hostname);
  }
  void add_framework(MasterFramework framework) override {
    if (!in_answer_) next_.add_framework(std::move(framework));
  }
  void add_executor(MasterExecutor executor) override {
    if (in_answer_) next_.add_executor(std::move(executor));
  }

  void add_agent(MasterAgent agent) override {
    const auto known = agents_.try_emplace(agent.id, agent).first;
    if (!in_answer_) return;
    known->second.resources = std::move(agent.resources);
    known->second.used = std::move(agent.used);
    next_.add_agent(known->second);
  }

  void add_task(MasterTask task) override {
    auto own = std::tie(task.since_seconds, task.priority, task.asked_other_priority);
    own = ranks_.try_emplace({task.framework, task.id}, own).first->second;
    if (in_answer_) next_.add_task(std::move(task));
  }

 private:
  using Rank = std::tuple<double, std::optional<Priority>, bool>;

  MasterStateHandler& next_;
  bool in_answer_ = false;
  std::map<std::string, MasterAgent> agents_;  // The agents from /state, keyed by id.
  // The start time and priority of each task, keyed by framework id and task id.
  std::map<std::pair<std::string, std::string>, Rank> ranks_;
};

Result<void> read_exact_state(const AskMaster& ask, Json page, ImageBuilder& builder) {
  // The reader reports an error for sums that are too large and for hidden resources. Both errors
  // can be ignored, because an image uses no sums and treats an agent without resources as absent.
  std::optional<Refusal> ignored;
  if (is_state_part(page)) {
    read_master_state(page, builder, ignored);
    return {};
  }
  JoinedStates joined(builder);
  read_master_state(page, joined, ignored);
  const auto answer = ask("GET_STATE", "");
  TRY(answer);
  joined.begin_answer();
  read_master_state(*answer, joined, ignored);
  return {};
}

// Assumes that the tasks of each built-in executor form one task group, because no endpoint of the
// master shows task groups.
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

Result<ClusterImage> read_cluster_image(const AskMaster& ask, const std::string& changed,
                                        Time now) {
  ClusterImage cluster{.now = now};
  ImageBuilder builder(changed, cluster);
  TRY(for_each_state_part(ask, [&](Json part) { return read_exact_state(ask, part, builder); }));
  TRY(builder.finish());
  for (ImageAgent& agent : cluster.agents) form_groups(agent.registration);

  const auto roles_page = ask("/roles", "");
  TRY(roles_page);
  std::optional<Refusal> error;
  const MasterRoles roles = read_master_roles(*roles_page, error).value_or(MasterRoles());
  if (error) return refuse(error->message);
  TRY(apply_master_roles(roles, cluster));
  builder.add_hidden_use(roles);

  if (const auto schedule = ask("/maintenance/schedule", "")) {
    cluster.records.emplace_back(read_master_schedule(*schedule));
  } else {
    cluster.gaps.push_back("the maintenance schedule: " + schedule.error().message);
  }
  return cluster;
}

}  // namespace meseta::planning
