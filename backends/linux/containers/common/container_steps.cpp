#include "backends/linux/containers/common/container_steps.hpp"

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <iterator>

#include "backends/linux/containers/common/init_protocol.hpp"

namespace meseta {

bool ContainerSteps::parse_report(std::string_view report) {
  while (!report.empty()) {
    const std::string_view line = report.substr(0, report.find('\n'));
    report.remove_prefix(std::min(line.size() + 1, report.size()));
    if (line == init_protocol::kStarted) return true;
    const std::string_view name = line.substr(0, line.find(' '));
    std::string_view rest = line.substr(std::min(name.size() + 1, line.size()));
    std::int64_t took = 0;
    const char* const end = std::from_chars(rest.data(), rest.data() + rest.size(), took).ptr;
    rest.remove_prefix(static_cast<std::size_t>(end - rest.data()));
    if (rest.starts_with(' ')) rest.remove_prefix(1);
    list.push_back({std::string(name), microseconds(took), std::string(rest)});
  }
  return false;
}

void ContainerSteps::append(ContainerSteps more) {
  if (container.empty()) container = std::move(more.container);
  std::move(more.list.begin(), more.list.end(), std::back_inserter(list));
}

}  // namespace meseta
