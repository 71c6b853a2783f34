// RescueProcesses starts a volume rescue for each Docker container that needs it, and tracks the
// rescue's progress.
//
// A volume rescue saves files that would be deleted with a container's anonymous volumes (see
// keeper/volume_rescue.hpp). It continues even if the agent exits. The container must not be killed
// before its volumes are "held", which means protected from removal. Its end must not be reported
// before the volumes are saved, because the next instance, an export or a move would miss the
// files.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "backends/linux/containers/common/task_folder.hpp"
#include "backends/linux/io/reactor/reactor.hpp"

namespace meseta {

// Returns an error if files that belong below `folder` are still in a Docker volume, because a
// volume rescue of the agent in `work` has not saved them yet.
[[nodiscard]] Result<void> check_has_all_files(const std::string& work, const std::string& folder);

class RescueProcesses {
 public:
  using Work = std::function<void()>;

  // `keeper` is the path of meseta-docker.
  RescueProcesses(Reactor& reactor, std::string keeper)
      : reactor_(reactor), keeper_(std::move(keeper)) {}

  // Starts a volume rescue for a container that an earlier agent process has launched, if the
  // container needs one.
  void begin(const TaskFolder& folder);
  // Starts a volume rescue if the container needs one, and blocks until its volumes are protected
  // from removal. The rescue's further progress is not tracked. Any thread may call this function.
  void hold_now(const TaskFolder& folder) const;

  // Calls `work` when the rescue has protected the container's volumes from removal, or at once if
  // the container has no rescue.
  void when_held(const std::string& id, Work work);
  // Calls `work` when the container's rescue has ended, or at once if it has none.
  void when_saved(const std::string& id, Work work);

 private:
  // The callbacks that wait for a rescue, by container id.
  using Waiting = std::map<std::string, std::vector<Work>>;

  Reactor& reactor_;
  std::string keeper_;
  Waiting holding_;
  Waiting saving_;
};

}  // namespace meseta
