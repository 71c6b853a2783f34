// Plain secrets are secret variables of a task that travel as ordinary ones, with a label that
// names each. Mesos and agents of 0.1.0 have no form for a secret variable that both understand.
// Neither shows the variables of tasks on its pages.
#pragma once

#include <set>
#include <string>

#include "engine/base/text.hpp"

namespace mesos::v1 {
class TaskInfo;
}

namespace meseta::api {

// Changes each variable that has the type SECRET and a `value`.
[[nodiscard]] Text with_plain_secrets(const Text& payload);

[[nodiscard]] std::set<std::string> plain_secret_names(const mesos::v1::TaskInfo& task);
[[nodiscard]] std::set<std::string> plain_secret_names(const Text& payload);

}  // namespace meseta::api
