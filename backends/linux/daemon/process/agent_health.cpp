#include "backends/linux/daemon/process/agent_health.hpp"

#include <memory>
#include <utility>

#include "backends/linux/containers/launcher/disk_users.hpp"
#include "backends/linux/io/os/disk_capacity.hpp"

namespace meseta {

void AgentHealth::add(NodeId agent, const std::string& folder) {
  agents_.push_back(agent);
  if (std::exchange(folder_, folder).empty()) services_.reactor.after({}, [this] { poll(); });
}

void AgentHealth::poll() {
  if (DiskCapacity::of(folder_).full()) {
    return collector_.run([this] {
      if (DiskCapacity::of(folder_).full()) find_disk_user();
      update_problem();
    });
  }
  disk_user_.clear();
  if (next_search_ != kTimeMax) next_search_ = {};
  update_problem();
}

std::string AgentHealth::find_problem() const {
  for (const NodeId agent : agents_) {
    const std::string& write_error = services_.store.write_error(agent);
    if (!write_error.empty()) return "its checkpoint cannot be written: " + write_error;
  }
  const std::string lack(DiskCapacity::of(folder_).scarce_resource());
  if (lack.empty()) return "";
  return "its disk has no " + lack + " left at " + mount_point_of(folder_) +
         (disk_user_.empty() ? "" : "; " + disk_user_);
}

void AgentHealth::find_disk_user() {
  if (services_.reactor.clock().now() < next_search_) return;
  next_search_ = kTimeMax;
  const auto found = std::make_shared<std::string>();
  services_.reactor.run_in_background(
      Reactor::BackgroundQueue::DiskUsage,
      [found, folder = folder_] { *found = largest_disk_user(folder); },
      [this, found] {
        disk_user_ = *found;
        next_search_ = services_.reactor.clock().now() + minutes(1);
      });
}

void AgentHealth::update_problem() {
  services_.reactor.after(seconds(1), [this] { poll(); });
  const std::string trouble = find_problem();
  if (std::exchange(problem_, trouble) == trouble) return;
  for (const NodeId agent : agents_) services_.router.set_problem(agent, trouble);
  if (trouble.empty()) return services_.log.write(LogLevel::Info, "no_longer_degraded", {});
  services_.log.write(LogLevel::Error, "degraded", {{"why", trouble}});
}

}  // namespace meseta
