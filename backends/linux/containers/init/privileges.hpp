// drop_privileges() sets the user, rlimits, capabilities and seccomp filter that a task runs with.
#pragma once

#include <sys/types.h>

#include <string_view>
#include <vector>

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/init/error_pipe.hpp"

namespace meseta::init {

struct Ids {
  uid_t uid = 0;
  gid_t gid = 0;
  std::vector<gid_t> groups;
  // True if these are the ids of this process, so that no change of user is needed.
  bool is_current = false;
};

// Parses the argument OWNER of meseta-init, which init_protocol.hpp describes.
[[nodiscard]] Ids parse_ids(std::string_view text);

// Applies the plan's restrictions and switches to `owner`. It is the last step before the task's
// program runs, and cannot be undone.
void drop_privileges(const ContainerPlan& plan, const Ids& owner, const ErrorPipe& errors);

}  // namespace meseta::init
