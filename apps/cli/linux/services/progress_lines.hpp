// ProgressLines are what a command prints while it follows a change. They are few, whatever the
// number of services and instances: many services share a line, and a line that keeps changing is
// printed less and less often.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "services/status.hpp"

namespace meseta::cli {

// Of lines such as `web: stops`, it makes one of many that differ only in the name.
[[nodiscard]] std::string folded_lines(const std::string& lines);

class ProgressLines {
 public:
  using Services = std::vector<const services::ServiceStatus*>;

  // What is new. `last`: nothing is held back.
  [[nodiscard]] std::string next(const Services& services, Duration elapsed, bool last);

 private:
  struct Printed {
    std::string line;
    std::size_t count = 0;
    Duration pause;
    Duration due;
  };

  std::map<std::string, Printed> printed_;  // By service. The shared line has no name.
};

}  // namespace meseta::cli
