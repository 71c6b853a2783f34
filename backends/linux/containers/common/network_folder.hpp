// NetworkFolder is the folder that holds the state of a container's own network.
//
//     /run/meseta/networks/CONTAINER/task         a link to the task's folder (TaskFolder)
//                                   /namespace    the mount point of the network namespace
//                                   /...          the files of the network isolator
//
// The mount keeps the namespace alive after the container's processes have ended, so the links and
// rules that lead packets into it can be removed first. The folder is created before any other part
// of the network, and is removed last. Like the network, the folder disappears when the machine
// restarts.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "backends/linux/io/os/network_namespace.hpp"

namespace meseta {

inline constexpr const char* kNetworkFolders = "/run/meseta/networks";

class NetworkFolder {
 public:
  explicit NetworkFolder(std::string path) : path_(std::move(path)) {}
  [[nodiscard]] static NetworkFolder of(const std::string& container);
  // Returns the network folders that the agent with the work folder `work` has created, and whose
  // container the agent has no record of. The result always includes the networks of task groups,
  // even if they are in use. See NetworkMembers.
  [[nodiscard]] static std::vector<NetworkFolder> orphans(const std::string& work);
  // Creates the folder kNetworkFolders, which only root can enter.
  [[nodiscard]] static Result<void> make_parent();

  [[nodiscard]] const std::string& path() const { return path_; }
  [[nodiscard]] std::string container() const;
  [[nodiscard]] std::string namespace_path() const;
  [[nodiscard]] bool exists() const;

  // Creates the folder, with a link to `task`, the path of the task's folder. Also creates a
  // network namespace, unless `with_namespace` is false, as for a Docker container, which has its
  // own namespace.
  [[nodiscard]] Result<void> make(const std::string& task, bool with_namespace = true) const;
  void remove() const;

 private:
  std::string path_;
};

}  // namespace meseta
