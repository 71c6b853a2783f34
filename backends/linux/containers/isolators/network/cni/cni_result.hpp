// CniResult holds the addresses and name servers that the plugins of a network have assigned to a
// container.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.hpp"

namespace meseta {

struct CniResult {
  std::vector<std::string> addresses;  // The IP addresses, without prefix lengths.
  // The DNS settings in the format of resolv.conf(5), or empty if there is no name server.
  std::string resolver;

  // Parses a plugin's output for ADD, in any version of the CNI specification.
  [[nodiscard]] static Result<CniResult> parse(std::string_view json);
};

}  // namespace meseta
