// ContainerTable is an agent's page /containers as a table, with rates since the page before.
//
// A value that the agent does not report is `-`, never 0. So is a rate without two samples.
#pragma once

#include <map>
#include <string>

#include "cli/linux/cluster/master_query.hpp"

namespace meseta::cli {

class ContainerTable {
 public:
  using Sample = std::map<std::string, double>;  // The statistics of a container, by name.

  // Shows this page from now on.
  void update(simdjson::dom::array page);

  [[nodiscard]] bool empty() const { return samples_.empty(); }
  [[nodiscard]] const std::string& text() const { return text_; }
  // Why network statistics are missing, one line for each reason.
  [[nodiscard]] const std::string& notes() const { return notes_; }

 private:
  std::map<std::string, Sample> samples_;  // By the id of the container.
  std::string text_;
  std::string notes_;
};

}  // namespace meseta::cli
