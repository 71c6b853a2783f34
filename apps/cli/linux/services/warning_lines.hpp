// WarningLines formats the conditions of services that are not already part of a service's `detail`
// text. Services with the same condition share one line.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "services/status.hpp"

namespace meseta::cli {

class WarningLines {
 public:
  // Returns lines such as `web, db: the limit ...` for the conditions that earlier calls have not
  // returned.
  [[nodiscard]] std::vector<std::string> next(
      const std::vector<const services::ServiceStatus*>& services);

 private:
  // For each condition text, the services for which it has already been returned.
  std::map<std::string, std::set<std::string>> reported_;
};

}  // namespace meseta::cli
