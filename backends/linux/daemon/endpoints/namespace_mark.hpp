// The framework that runs a namespace is marked by a special value of its failover timeout. No
// other framework may use this value.
//
// Agents and registries of all releases store the failover timeout. A master therefore recognizes a
// namespace's framework even if it has lost the state of that namespace.
#pragma once

#include "engine/event/info.hpp"

namespace meseta {

inline constexpr Duration kNamespaceFailoverTimeout = days(3650) + seconds(5050);

[[nodiscard]] inline bool is_namespace(const Ref<FrameworkInfo>& info) {
  return info && info->failover_timeout == kNamespaceFailoverTimeout;
}

}  // namespace meseta
