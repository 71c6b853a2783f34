// View is the part of a master's data that a subject may see.
//
//     View view(master, {.principal = "alice"});
//     if (view.sees(framework)) ...
//
// It is for read-only access, such as pages and API calls, which are not events. The caller must
// leave out what the subject may not see. Required permissions:
//
//     a framework   view_frameworks on its user
//     a task        the same, and view_tasks on the task's user
//     an executor   the same as for the framework, and view_executors on the executor's user
//     a role        view_roles on it
//     a quota       get_quotas on the role
//     maintenance   get_maintenance_schedules, and get_maintenance_statuses for what is down
//
// Every subject may see agents, but reserved resources only for roles it may see. The master must
// be the leader. A view is valid until the master handles its next event.
#pragma once

#include <vector>

#include "engine/authorizer/approver.hpp"
#include "engine/authorizer/subject.hpp"
#include "engine/master/master.hpp"

namespace meseta {

class View {
 public:
  View(const Master& master, const Subject& subject);

  // Also works for removed frameworks. A framework that is not registered yet cannot be seen.
  [[nodiscard]] bool sees(const FrameworkRecord& framework) const;
  [[nodiscard]] bool sees(const FrameworkRecord& framework, const TaskInfo& task) const;
  [[nodiscard]] bool sees(const FrameworkRecord& framework, const ExecutorInfo& executor) const;
  [[nodiscard]] bool sees_role(const Text& role) const;

  // Null if the role has no quota that the subject may see.
  [[nodiscard]] const Quota* quota(const Text& role) const;
  // The visible part of the resources of an agent or an offer.
  [[nodiscard]] Resources visible(const Resources& resources) const;

  [[nodiscard]] std::vector<MaintenanceWindow> maintenance_schedule() const;
  [[nodiscard]] std::vector<Machine> machines_down() const;

  // Whether the same ACLs decide for both, so that they see the same. Either may be out of date.
  [[nodiscard]] bool same_as(const View& other) const;

 private:
  const Master& master_;
  Approver frameworks_;
  Approver tasks_;
  Approver executors_;
  Approver roles_;
  Approver quotas_;
  bool schedule_;  // Whether the subject may see the maintenance schedule.
  bool statuses_;  // Whether it may see which machines are down.
};

}  // namespace meseta
