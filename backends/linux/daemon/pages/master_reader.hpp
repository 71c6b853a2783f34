// MasterReader describes a leading master's objects as one client may see them, for the pages and
// the operator API. It is valid only while the master leads, and it keeps using the ACLs from the
// time of its creation. The ACLs decide which objects the client sees. If the client is a team, it
// sees only some fields of other teams' objects; see api/team_view.hpp.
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

  // Returns true if the client is a team that does not own the framework, and so sees only some
  // fields of the framework and its tasks.
  [[nodiscard]] bool hides_details(const FrameworkRecord& owner) const;
  // Returns the part of `resources` that the client may see, without the hidden fields of other
  // teams' reservations.
  [[nodiscard]] Resources visible(const Resources& resources) const;
  // Returns all the resources, but without the hidden fields of other teams' reservations.
  [[nodiscard]] Resources without_details(const Resources& resources) const;
  [[nodiscard]] StatusUpdate update(const FrameworkRecord& owner, const StatusUpdate& status) const;
  // Calls `write` with the task as the client may see it.
  void show(const FrameworkRecord& owner, const api::TaskDescription& task,
            const std::function<void(const api::TaskDescription&)>& write) const;

  // Describes an agent. This function, agent_without_use() and framework() also work for objects
  // that the master has already removed.
  [[nodiscard]] api::AgentDescription agent(AgentId id, const Ref<AgentInfo>& info) const;
  // Like agent(), but leaves out the allocated and offered resources, because computing them
  // requires a pass over all of the agent's tasks.
  [[nodiscard]] api::AgentDescription agent_without_use(AgentId id,
                                                        const Ref<AgentInfo>& info) const;
  [[nodiscard]] api::FrameworkDescription framework(const FrameworkRecord& known,
                                                    bool connected) const;
  [[nodiscard]] api::FrameworkDescription framework(
      const MasterHistory::CompletedFramework& ended) const;
  // Describes a task without hiding any fields. The result must therefore be written through
  // show().
  [[nodiscard]] static api::TaskDescription task(const FrameworkRecord& owner, const TaskInfo& info,
                                                 TaskState state);

  [[nodiscard]] std::map<Text, std::int64_t> weights() const;
  [[nodiscard]] std::vector<QuotaConfig> quotas() const;
  [[nodiscard]] std::vector<api::DrainingMachine> draining_machines() const;

  // Returns the roles that the client may see and that have a weight, a quota, a framework or an
  // allocation.
  [[nodiscard]] Roles roles() const;
  // configured_roles() and add_to_roles() are the individual steps of roles(), for pages that are
  // written in parts. Their result can include roles that the client may not see or that are
  // unused, which the caller must filter out.
  [[nodiscard]] Roles configured_roles() const;
  void add_to_roles(const FrameworkRecord& framework, Roles& roles) const;
  // Adds the agent's reservations to `roles`. Only pages show reservations, so roles() does not
  // call this overload.
  void add_to_roles(const AgentRecord& agent, Roles& roles) const;
  // Adds the ancestors of each role in `roles` and marks them as listed. An added ancestor has no
  // resource amounts of its own.
  static void add_ancestors(Roles& roles);

 private:
  [[nodiscard]] Ref<FrameworkInfo> info_of(const FrameworkRecord& framework) const;

  const Master& master_;
  const MasterHistory& master_history_;
  const DaemonInfo& info_;
  Subject client_;
  View view_;
  DaemonInfo::Team team_;  // The client's account if the client is a team. Null otherwise.
};

// Prefetches the agent's tasks and their resources into the CPU cache. They are scattered in
// memory, so loading them in parallel is faster than loading them one by one.
void prefetch_tasks(const Master& master, const AgentRecord& agent);

}  // namespace meseta
