// CaseMaster is a master with the agents, tasks and quotas of a PreemptionCase.
#pragma once

#include <array>
#include <string>

#include "tests/builders/demand.hpp"
#include "tests/engine/master/harness.hpp"
#include "tests/oracles/victims_oracle.hpp"

namespace meseta {

class CaseMaster : public MasterHarness {
 public:
  static constexpr std::array kRoles{"own", "a", "b"};

  explicit CaseMaster(const PreemptionCase& c, MasterOptions options = {})
      : MasterHarness(with_quotas(c, std::move(options))), case_(c) {
    std::vector<Record> records;
    for (const char* const role : kRoles)
      records.emplace_back(FrameworkAdmitted{framework_of(Text(role)), make_ref(info_of(role))});
    for (std::uint32_t i = 0; i < c.agents.size(); ++i)
      records.emplace_back(AgentAdmitted{{1, i}, registration(i).info});
    advance(days(1));
    elect(std::move(records));
    for (std::uint32_t i = 0; i < c.agents.size(); ++i) say(session_of({1, i}), registration(i));
    say(kFramework, subscribe(info_of("own"), framework_of(Text("own"))));
    store();
    CHECK(master().tasks() == c.tasks.size());
  }

  // Returns the tasks that are killed for the demand.
  VictimNames demand(std::uint32_t count = 1) {
    DemandShape shape = case_.shape;
    shape.name = Text("shape");
    if (case_.host) {
      shape.constraints.emplace_back().constraints.push_back(
          {{AttributeSelector::Kind::Hostname},
           {AttributePredicate::Kind::TextEquals, hostname(*case_.host)}});
    }
    say(kFramework, RequestOffers{demand_for({{make_ref(shape), count}}, "own")});
    advance(seconds(1));
    VictimNames victims;
    for (const KillTask& kill : said<KillTask>()) victims.insert(kill.task.str());
    return victims;
  }

  // Ends the tasks, and the built-in executors that have no others.
  void end(const VictimNames& victims) {
    std::map<Text, int> users;
    for (const auto& task : case_.tasks) {
      if (task.info.executor) ++users[task.info.executor->name];
    }
    for (const auto& task : case_.tasks) {
      const TaskInfo& info = task.info;
      if (!victims.contains(info.name.str())) continue;
      say(session_of(info.agent), Update{{.framework = framework_of(info.role),
                                          .agent = info.agent,
                                          .task = info.name,
                                          .uuid = {1, 1},
                                          .state = TaskState::Gone,
                                          .latest_state = TaskState::Gone}});
      if (info.executor && !info.executor->custom && --users[info.executor->name] == 0)
        say(session_of(info.agent),
            ExitedExecutor{.framework = framework_of(info.role), .executor = info.executor->name});
    }
    advance(seconds(1));
  }

 private:
  static MasterOptions with_quotas(const PreemptionCase& c, MasterOptions options) {
    options.preemption.enabled = true;
    for (const char* const role : kRoles) {
      QuotaConfig quota{.role = Text(role), .priority_max = kPriorityMax};
      if (c.guarantees.contains(quota.role))
        quota.guarantees = {{KnownName::Cpus, c.guarantees.at(quota.role)}};
      options.allocator.quotas.push_back(quota);
    }
    options.allocator.quotas[0].lend = c.lends;
    if (c.limit) options.allocator.quotas[0].limits = {{KnownName::Cpus, *c.limit}};
    return options;
  }
  static FrameworkId framework_of(const Text& role) {
    return {1, static_cast<std::uint32_t>(std::find(kRoles.begin(), kRoles.end(), role.view()) -
                                          kRoles.begin())};
  }
  static FrameworkInfo info_of(const char* role) {
    FrameworkInfo info = framework_info(role);
    info.capabilities.gpu_resources = true;
    return info;
  }
  static SessionId session_of(AgentId agent) { return SessionId{100 + agent.number}; }
  static Text hostname(std::uint32_t agent) { return Text("host" + std::to_string(agent)); }

  [[nodiscard]] RegisterAgent registration(std::uint32_t agent) const {
    RegisterAgent message{
        {1, agent},
        make_ref(AgentInfo{.hostname = hostname(agent), .resources = case_.agents[agent]})};
    std::set<Text> executors;
    for (const auto& [info, age, rank] : case_.tasks) {
      if (info.agent != message.agent) continue;
      message.tasks.push_back({.framework = framework_of(info.role),
                               .task = make_ref(info),
                               .state = TaskState::Running,
                               .since = now() - age});
      if (info.executor && executors.insert(info.executor->name).second)
        message.executors.push_back({framework_of(info.role), info.executor});
    }
    return message;
  }

  PreemptionCase case_;
};

// A task of the role `a`.
inline PreemptionCase::Task case_task(std::string_view name, std::uint32_t agent,
                                      std::string_view used, Duration age = seconds(1),
                                      Priority priority = 0) {
  TaskInfo info = task_info(name, {1, agent}, used);
  info.role = Text("a");
  info.priority = priority;
  return {info, age};
}

}  // namespace meseta
