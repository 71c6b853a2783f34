// RescueProcesses runs a volume rescue for each container that needs one, and follows its progress.
//
// See keeper/volume_rescue.hpp. A rescue goes on without the agent. A container must not be killed
// before its volumes are held. Its end must not be reported before they are saved, because the next
// instance, an export or a move would miss the files.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "backends/linux/containers/common/task_folder.hpp"
#include "backends/linux/io/reactor/reactor.hpp"

namespace meseta {

// Refuses if a rescue of the agent in `work` has not yet saved files that belong below this folder.
[[nodiscard]] Result<void> check_has_all_files(const std::string& work, const std::string& folder);

class RescueProcesses {
 public:
  using Work = std::function<void()>;

  // `keeper` is the path of meseta-docker.
  RescueProcesses(Reactor& reactor, std::string keeper)
      : reactor_(reactor), keeper_(std::move(keeper)) {}

  // Starts a rescue for a container of an earlier process, if it needs one.
  void begin(const TaskFolder& folder);
  // Starts a rescue that nothing follows, and blocks until the volumes are held. Any thread may
  // call this function.
  void hold_now(const TaskFolder& folder) const;

  // Calls `work` when the container's volumes are held, or at once if it has no rescue.
  void when_held(const std::string& id, Work work);
  // Calls `work` when the container's rescue has ended, or at once if it has none.
  void when_saved(const std::string& id, Work work);

 private:
  using Waiting = std::map<std::string, std::vector<Work>>;  // By the id of the container.

  Reactor& reactor_;
  std::string keeper_;
  Waiting holding_;
  Waiting saving_;
};

}  // namespace meseta
