// CniResult is what the plugins of a network have given a container: addresses and name servers.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.hpp"

namespace meseta {

struct CniResult {
  std::vector<std::string> addresses;  // Without the lengths of their prefixes.
  std::string resolver;                // As in resolv.conf(5). Empty: there is no name server.

  // Reads the answer to ADD, in any version of the specification.
  [[nodiscard]] static Result<CniResult> parse(std::string_view json);
};

}  // namespace meseta
