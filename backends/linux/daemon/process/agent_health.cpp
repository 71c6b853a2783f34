#include "backends/linux/daemon/process/agent_health.hpp"

#include <utility>

#include "backends/linux/io/os/disk_room.hpp"

namespace meseta {

void AgentHealth::add(NodeId agent, const std::string& folder) {
  agents_.push_back(agent);
  if (std::exchange(folder_, folder).empty()) services_.reactor.after({}, [this] { look(); });
}

void AgentHealth::look() {
  if (!DiskRoom::of(folder_).full()) return judge();
  collector_.run([this] { judge(); });
}

std::string AgentHealth::find_trouble() const {
  for (const NodeId agent : agents_) {
    const std::string& obstacle = services_.store.obstacle(agent);
    if (!obstacle.empty()) return "its checkpoint cannot be written: " + obstacle;
  }
  const std::string lack(DiskRoom::of(folder_).lack());
  return lack.empty() ? "" : "its disk has no " + lack + " left";
}

void AgentHealth::judge() {
  services_.reactor.after(seconds(1), [this] { look(); });
  const std::string trouble = find_trouble();
  if (std::exchange(trouble_, trouble) == trouble) return;
  for (const NodeId agent : agents_) services_.router.set_trouble(agent, trouble);
  if (trouble.empty()) return services_.log.write(LogLevel::Info, "no_longer_degraded", {});
  services_.log.write(LogLevel::Error, "degraded", {{"why", trouble}});
}

}  // namespace meseta
