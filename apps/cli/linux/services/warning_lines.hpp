// WarningLines are the conditions of services that their detail does not have, as commands print
// them. Services with the same condition share a line.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "services/status.hpp"

namespace meseta::cli {

class WarningLines {
 public:
  // Returns lines such as `web, db: the limit ...` for the conditions that it has not returned yet.
  [[nodiscard]] std::vector<std::string> next(
      const std::vector<const services::ServiceStatus*>& services);

 private:
  std::map<std::string, std::set<std::string>> named_;  // The services of each text so far.
};

}  // namespace meseta::cli
