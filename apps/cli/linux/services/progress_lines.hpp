// ProgressLines produces the progress output of a command that waits for a change. The output stays
// short for any number of services and instances: many services are summarized in one line, and a
// line that keeps changing is printed at growing intervals.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "services/status.hpp"

namespace meseta::cli {

// Shortens a text whose lines have the form `web: stops`. If more than ten lines differ only in the
// service name, they are replaced by one line.
[[nodiscard]] std::string folded_lines(const std::string& lines);

class ProgressLines {
 public:
  using Services = std::vector<const services::ServiceStatus*>;

  // Returns the lines that have changed and are due to be printed. If `last` is true, all changed
  // lines are returned without delay.
  [[nodiscard]] std::string next(const Services& services, Duration elapsed, bool last);

 private:
  struct Printed {
    std::string line;
    std::size_t count = 0;
    Duration pause;
    Duration due;
  };

  // The last line printed for each service, keyed by service name. The summary line has the empty
  // key.
  std::map<std::string, Printed> printed_;
};

}  // namespace meseta::cli
