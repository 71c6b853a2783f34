// A SecurityFault is a part of a pod that a level of the Pod Security Standards forbids.
#pragma once

#include <string>
#include <vector>

#include "planning/import/kubernetes_selectors.hpp"

namespace meseta::planning::kubernetes {

struct SecurityFault {
  const char* what = "";           // A clause without names.
  std::int64_t since = 0;          // The first minor version of the standards that forbids it,
  std::int64_t until = INT64_MAX;  // and the first that allows it again.
  bool in_baseline = true;         // If not, only `restricted` forbids it.
};

[[nodiscard]] std::vector<SecurityFault> read_security_faults(Field pod);
// Why a namespace with these labels refuses the pod. Empty if it does not.
[[nodiscard]] std::string security_refusal(const std::vector<SecurityFault>& faults,
                                           const Labels& space);

// Whether each level allows this source of a volume.
[[nodiscard]] bool is_harmless_volume(std::string_view source);

}  // namespace meseta::planning::kubernetes
