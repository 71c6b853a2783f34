// NetworkFolder is where the network of a container is kept, if it has its own.
//
//     /run/meseta/networks/CONTAINER/task         link to the folder of its task (TaskFolder)
//                                   /namespace    its network namespace is mounted here
//                                   /...          files of the isolator
//
// The namespace outlives the container's processes, so what leads packets there can be removed
// first. The folder is made before anything else of the network and removed last. Like the network,
// it is gone when the computer restarts.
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
  // Folders that the agent in `work` has made, and whose container it has no record of.
  // Those of groups are always among them: see NetworkMembers.
  [[nodiscard]] static std::vector<NetworkFolder> orphans(const std::string& work);
  // Makes kNetworkFolders, which only root can enter.
  [[nodiscard]] static Result<void> make_parent();

  [[nodiscard]] const std::string& path() const { return path_; }
  [[nodiscard]] std::string container() const;
  [[nodiscard]] std::string namespace_path() const;
  [[nodiscard]] bool exists() const;

  // `task`: the path of the task's folder. A container of Docker brings its own namespace.
  [[nodiscard]] Result<void> make(const std::string& task, bool with_namespace = true) const;
  void remove() const;

 private:
  std::string path_;
};

}  // namespace meseta
