// MasterReader describes a leading master's objects as one client may see them, for the pages and
// the operator API. It is valid while the master leads, and keeps the ACLs from the time of its
// creation. The ACLs decide which objects the client sees. A team sees only some fields of the
// objects of others, see api/team_view.hpp.
#pragma once

#include "api/master/policy_responses.hpp"
#include "api/master/state.hpp"
#include "backends/linux/daemon/pages/daemon_info.hpp"
#include "backends/linux/daemon/pages/master_history.hpp"
#include "engine/master/view.hpp"

namespace meseta {

class MasterReader {
 public:
  using Roles = std::map<Text, api::RoleDescription>;

  MasterReader(const Master& master, const MasterHistory& master_history, const DaemonInfo& info,
               const Subject& client)
      : master_(master),
        master_history_(master_history),
        info_(info),
        client_(client),
        view_(master, client),
        team_(info.team_of(client)) {}

  [[nodiscard]] const View& view() const { return view_; }

  // Returns true if the client sees only the team view of the framework and its tasks.
  [[nodiscard]] bool hides_details(const FrameworkRecord& owner) const;
  // Returns the part that the client may see, with the fields that it may see.
  [[nodiscard]] Resources visible(const Resources& resources) const;
  // Returns all the resources, but without the hidden fields of other teams' reservations.
  [[nodiscard]] Resources without_details(const Resources& resources) const;
  [[nodiscard]] StatusUpdate update(const FrameworkRecord& owner, const StatusUpdate& status) const;
  // Calls `write` with the task as the client may see it.
  void show(const FrameworkRecord& owner, const api::TaskDescription& task,
            const std::function<void(const api::TaskDescription&)>& write) const;

  // These also work for objects that the master has removed.
  [[nodiscard]] api::AgentDescription agent(AgentId id, const Ref<AgentInfo>& info) const;
  // It lacks the present resources, which cost a look at all tasks of the agent.
  [[nodiscard]] api::AgentDescription agent_without_use(AgentId id,
                                                        const Ref<AgentInfo>& info) const;
  [[nodiscard]] api::FrameworkDescription framework(const FrameworkRecord& known,
                                                    bool connected) const;
  [[nodiscard]] api::FrameworkDescription framework(
      const MasterHistory::CompletedFramework& ended) const;
  // The result has all fields, so it must be written through show().
  [[nodiscard]] static api::TaskDescription task(const FrameworkRecord& owner, const TaskInfo& info,
                                                 TaskState state);

  [[nodiscard]] std::map<Text, std::int64_t> weights() const;
  [[nodiscard]] std::vector<QuotaConfig> quotas() const;
  [[nodiscard]] std::vector<api::DrainingMachine> draining_machines() const;

  // The visible roles with a weight, a quota, a framework or an allocation.
  [[nodiscard]] Roles roles() const;
  // The steps of that, for pages. They also add roles that are not visible, or not in use.
  [[nodiscard]] Roles configured_roles() const;
  void add_to_roles(const FrameworkRecord& framework, Roles& roles) const;
  void add_to_roles(const AgentRecord& agent, Roles& roles) const;  // Only pages show reservations.
  // Lists the roles above each of these roles, without any amounts of their own.
  static void add_ancestors(Roles& roles);

 private:
  [[nodiscard]] Ref<FrameworkInfo> info_of(const FrameworkRecord& framework) const;

  const Master& master_;
  const MasterHistory& master_history_;
  const DaemonInfo& info_;
  Subject client_;
  View view_;
  DaemonInfo::Team team_;  // Null unless the client is a team.
};

// Loads the tasks of an agent and their resources side by side. They lie all over the memory.
void prefetch_tasks(const Master& master, const AgentRecord& agent);

}  // namespace meseta
