// The tasks of a service are those of its instances, with their sidecars and steps, as far as the
// master remembers them.
#pragma once

#include <string>
#include <vector>

#include "cli/linux/cluster/master_query.hpp"

namespace meseta::cli {

struct ServiceTask {
  std::string id;
  std::string instance;  // Another than `id` for a sidecar or a step.
  std::string executor;  // Empty: it is in no group.
  std::string agent;
  bool running = false;
  bool unreachable = false;
  bool ended = false;
  bool failed = false;
};

// The newest first. `name` is `web` for all, or `web.logs` for those of this sidecar or step.
[[nodiscard]] Result<std::vector<ServiceTask>> service_tasks(MasterQuery& master,
                                                             const std::string& framework,
                                                             const std::string& name);

}  // namespace meseta::cli
