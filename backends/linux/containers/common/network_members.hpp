// NetworkMembers are the containers that share the network of their executor.
//
// The executor of a group has no process, so its first task makes the network and its last one
// removes it. The network's folder (network_folder.hpp) is named after the executor's container:
//
//     members/CONTAINER    link to the folder of its task
//     connected            there from the end of the setup until the removal begins
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "backends/linux/containers/common/config.hpp"

namespace meseta {

// Gives a task of a group the network of its executor.
void plan_shared_network(const ContainerConfig& container, ContainerPlan::Network& network);

// Only one exists for a folder at a time: the constructor waits for the end of another.
class NetworkMembers {
 public:
  explicit NetworkMembers(std::string folder);
  NetworkMembers(const NetworkMembers&) = delete;
  NetworkMembers& operator=(const NetworkMembers&) = delete;
  ~NetworkMembers();

  [[nodiscard]] bool connected() const;
  // After the setup. `task`: the path of the task's folder.
  [[nodiscard]] Result<void> add(const std::string& container, const std::string& task) const;
  // True: no member is left, and the network counts as disconnected. `container` can be empty.
  [[nodiscard]] bool remove(const std::string& container) const;
  [[nodiscard]] std::uint64_t cpus_milli() const;

 private:
  // The folders of the members that the agent has a record of.
  [[nodiscard]] std::vector<std::string> tasks() const;

  std::string folder_;
};

}  // namespace meseta
