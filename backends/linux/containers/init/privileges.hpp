// Sets the user, limits, capabilities and seccomp filter that a task runs with.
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
  bool same = false;  // The user of this process: nothing is changed.
};

// `text`: see OWNER in init_protocol.hpp.
[[nodiscard]] Ids parse_ids(std::string_view text);

// The last step before the task's program runs. It cannot be undone.
void drop_privileges(const ContainerPlan& plan, const Ids& owner, const ErrorPipe& errors);

}  // namespace meseta::init
