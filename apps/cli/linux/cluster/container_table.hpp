// ContainerTable formats an agent's /containers page as a table. It computes rates from the
// difference between the latest page and the previous page.
//
// A value that the agent does not report is shown as `-`, never as 0. A rate is also shown as `-`
// until there are two samples.
#pragma once

#include <map>
#include <string>

#include "cli/linux/cluster/master_query.hpp"

namespace meseta::cli {

class ContainerTable {
 public:
  // The statistics of one container, keyed by the name of the statistic.
  using Sample = std::map<std::string, double>;

  // Rebuilds the table from a new /containers page.
  void update(simdjson::dom::array page);

  [[nodiscard]] bool empty() const { return samples_.empty(); }
  [[nodiscard]] const std::string& text() const { return text_; }
  // Returns the reasons why containers have no network statistics, one reason per line.
  [[nodiscard]] const std::string& notes() const { return notes_; }

 private:
  // The latest sample of each container, keyed by container id.
  std::map<std::string, Sample> samples_;
  std::string text_;
  std::string notes_;
};

}  // namespace meseta::cli
