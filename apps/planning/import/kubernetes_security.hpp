// A SecurityFault is a part of a pod that a level of the Pod Security Standards forbids.
#pragma once

#include <string>
#include <vector>

#include "planning/import/kubernetes_selectors.hpp"

namespace meseta::planning::kubernetes {

struct SecurityFault {
  const char* what = "";   // Describes the fault, as a clause that contains no names.
  std::int64_t since = 0;  // The first minor version of the standards that forbids this part.
  // The first minor version of the standards that allows this part again.
  std::int64_t until = INT64_MAX;
  // True if the `baseline` level forbids this part. If false, only `restricted` forbids it.
  bool in_baseline = true;
};

[[nodiscard]] std::vector<SecurityFault> read_security_faults(Field pod);
// Returns the reason why a namespace with the labels `space` refuses a pod with these faults, or an
// empty string if it admits the pod.
[[nodiscard]] std::string security_refusal(const std::vector<SecurityFault>& faults,
                                           const Labels& space);

// Returns true if every Pod Security level allows this type of volume source.
[[nodiscard]] bool is_harmless_volume(std::string_view source);

}  // namespace meseta::planning::kubernetes
