#include "engine/master/view.hpp"

#include "engine/base/check.hpp"
#include "engine/master/authorization.hpp"

namespace meseta {

namespace {

bool permits(const Approver& approver, const Text& value) {
  return approver.permits({.value = value, .container = {}});
}

}  // namespace

View::View(const Master& master, const Subject& subject)
    : master_(master),
      frameworks_(master.authorizer().approver(subject, Action::ViewFrameworks)),
      tasks_(master.authorizer().approver(subject, Action::ViewTasks)),
      executors_(master.authorizer().approver(subject, Action::ViewExecutors)),
      roles_(master.authorizer().approver(subject, Action::ViewRoles)),
      quotas_(master.authorizer().approver(subject, Action::GetQuotas)),
      may_see_schedule_(master.authorizer().permits(subject, Action::GetMaintenanceSchedules, {})),
      may_see_statuses_(master.authorizer().permits(subject, Action::GetMaintenanceStatuses, {})) {
  CHECK(master.leading());
}

bool View::sees(const FrameworkRecord& framework) const {
  return framework.info && permits(frameworks_, framework.info->user);
}

bool View::sees(const FrameworkRecord& framework, const TaskInfo& task) const {
  return sees(framework) && permits(tasks_, master::user_of(*framework.info, task));
}

bool View::sees(const FrameworkRecord& framework, const ExecutorInfo& executor) const {
  return sees(framework) && permits(executors_, master::user_of(*framework.info, executor));
}

bool View::sees_role(const Text& role) const { return permits(roles_, role); }

const Quota* View::quota(const Text& role) const {
  return permits(quotas_, role) ? master_.allocator()->quotas().find(role) : nullptr;
}

Resources View::visible(const Resources& resources) const {
  return resources.filter([&](const Resource& resource) {
    return !resource.reserved() || sees_role(resource.reservations->back().role);
  });
}

std::vector<MaintenanceWindow> View::maintenance_schedule() const {
  return may_see_schedule_ ? master_.registry().maintenance().schedule()
                           : std::vector<MaintenanceWindow>();
}

bool View::same_as(const View& other) const {
  return frameworks_.same_as(other.frameworks_) && tasks_.same_as(other.tasks_) &&
         executors_.same_as(other.executors_) && roles_.same_as(other.roles_) &&
         quotas_.same_as(other.quotas_) && may_see_schedule_ == other.may_see_schedule_ &&
         may_see_statuses_ == other.may_see_statuses_;
}

std::vector<Machine> View::machines_down() const {
  if (!may_see_statuses_) return {};
  const auto& down = master_.registry().maintenance().down();
  return {down.begin(), down.end()};
}

}  // namespace meseta
