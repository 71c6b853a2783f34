// The mark of a namespace's framework is its failover timeout, which no other framework may have.
//
// Agents and registries of all releases keep that field. So a master also knows the framework of a
// namespace whose state it has lost.
#pragma once

#include "engine/event/info.hpp"

namespace meseta {

inline constexpr Duration kNamespaceFailoverTimeout = days(3650) + seconds(5050);

[[nodiscard]] inline bool is_namespace(const Ref<FrameworkInfo>& info) {
  return info && info->failover_timeout == kNamespaceFailoverTimeout;
}

}  // namespace meseta
