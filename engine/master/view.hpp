// View tells which parts of a master's data a subject is authorized to see.
//
//     View view(master, {.principal = "alice"});
//     if (view.sees(framework)) ...
//
// It is meant for read-only access, such as HTTP pages and API queries, which do not go through
// events. The caller must omit whatever the subject may not see. These permissions are required:
//
//     a framework    view_frameworks for the framework's user
//     a task         as for its framework, plus view_tasks for the task's user
//     an executor    as for its framework, plus view_executors for the executor's user
//     a role         view_roles for the role
//     a quota        get_quotas for the role
//     the schedule   get_maintenance_schedules
//     machines down  get_maintenance_statuses
//
// Every subject may see agents, but it sees reserved resources only for the roles that it may see.
// The master must be the leader. A view is valid until the master handles its next event.
#pragma once

#include <vector>

#include "engine/authorizer/approver.hpp"
#include "engine/authorizer/subject.hpp"
#include "engine/master/master.hpp"

namespace meseta {

class View {
 public:
  View(const Master& master, const Subject& subject);

  // Returns true if the subject may see the framework. This also works for a removed framework. A
  // framework whose first subscription is not durable yet is never visible.
  [[nodiscard]] bool sees(const FrameworkRecord& framework) const;
  [[nodiscard]] bool sees(const FrameworkRecord& framework, const TaskInfo& task) const;
  [[nodiscard]] bool sees(const FrameworkRecord& framework, const ExecutorInfo& executor) const;
  [[nodiscard]] bool sees_role(const Text& role) const;

  // Returns the role's quota, or null if the role has none or the subject may not see it.
  [[nodiscard]] const Quota* quota(const Text& role) const;
  // Returns `resources` without the reservations for roles that the subject may not see.
  [[nodiscard]] Resources visible(const Resources& resources) const;

  [[nodiscard]] std::vector<MaintenanceWindow> maintenance_schedule() const;
  [[nodiscard]] std::vector<Machine> machines_down() const;

  // Returns true if both views use the same ACLs, so that their subjects see the same data. It may
  // be called on views that are no longer valid.
  [[nodiscard]] bool same_as(const View& other) const;

 private:
  const Master& master_;
  Approver frameworks_;
  Approver tasks_;
  Approver executors_;
  Approver roles_;
  Approver quotas_;
  bool may_see_schedule_;  // Whether the subject may see the maintenance schedule.
  bool may_see_statuses_;  // Whether the subject may see which machines are down.
};

}  // namespace meseta
