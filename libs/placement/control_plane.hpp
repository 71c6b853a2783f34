// marks_control_plane() recognizes the well-known label and taint keys that mark the control plane
// nodes of Kubernetes.
#pragma once

#include <string_view>

namespace meseta::placement {

[[nodiscard]] inline bool marks_control_plane(std::string_view key) {
  constexpr std::string_view kRole = "node-role.kubernetes.io/";
  if (!key.starts_with(kRole)) return key == "node.kubernetes.io/microk8s-controlplane";
  key.remove_prefix(kRole.size());
  return key == "control-plane" || key == "controlplane" || key == "master" || key == "etcd";
}

}  // namespace meseta::placement
