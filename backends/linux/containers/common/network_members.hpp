// NetworkMembers are the containers that share the network of their executor.
//
// The executor of a task group has no process, so the group's first task creates the network and
// its last task removes it. The network's folder (network_folder.hpp) is named after the executor's
// container, and contains:
//
//     members/CONTAINER    a link to the folder of the member's task
//     connected            exists from the end of the network's setup until its removal begins
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "backends/linux/containers/common/config.hpp"

namespace meseta {

// Plans that a task of a task group uses the network of its executor.
void plan_shared_network(const ContainerConfig& container, ContainerPlan::Network& network);

// A NetworkMembers object also locks its network folder within this process. The constructor waits
// until no other object exists for the same folder.
class NetworkMembers {
 public:
  explicit NetworkMembers(std::string folder);
  NetworkMembers(const NetworkMembers&) = delete;
  NetworkMembers& operator=(const NetworkMembers&) = delete;
  ~NetworkMembers();

  [[nodiscard]] bool connected() const;
  // Adds `container` as a member, and marks the network as connected. Call this function after the
  // network is set up. `task` is the path of the task's folder.
  [[nodiscard]] Result<void> add(const std::string& container, const std::string& task) const;
  // Removes `container` from the members. Returns true if no member is left, and then marks the
  // network as disconnected. If `container` is empty, no member is removed.
  [[nodiscard]] bool remove(const std::string& container) const;
  [[nodiscard]] std::uint64_t cpus_milli() const;

 private:
  // Returns the task folders of the members that the agent still has a record of.
  [[nodiscard]] std::vector<std::string> tasks() const;

  std::string folder_;
};

}  // namespace meseta
