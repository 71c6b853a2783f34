#include "cli/linux/services/warning_lines.hpp"

#include "cli/linux/cluster/master_command.hpp"
#include "services/report/condition.hpp"

namespace meseta::cli {

std::vector<std::string> WarningLines::next(
    const std::vector<const services::ServiceStatus*>& services) {
  std::map<std::string, std::vector<std::string>> unreported;
  for (const services::ServiceStatus* const service : services) {
    for (const services::ConditionStatus& one : service->conditions) {
      if (one.in_detail) continue;
      const std::string text = to_string(one);
      if (reported_[text].insert(service->name).second) unreported[text].push_back(service->name);
    }
  }
  std::vector<std::string> lines;
  lines.reserve(unreported.size());
  for (const auto& [text, names] : unreported)
    lines.push_back(first_names(names, names.size()) + ": " + text);
  return lines;
}

}  // namespace meseta::cli
