#include "planning/calibrate/profile_text.hpp"

#include <sys/utsname.h>

#include <array>
#include <cstdio>
#include <string_view>
#include <thread>
#include <vector>

#include "backends/linux/io/os/read_file.hpp"
#include "model/results/measure.hpp"
#include "text/table.hpp"

namespace meseta::planning {

namespace {

std::string single_quoted(std::string_view text) {
  std::string quoted = "'";
  for (const char letter : text) {
    if (letter == '\'') quoted += letter;
    quoted += letter >= ' ' && letter <= '~' ? letter : '?';
  }
  return quoted + "'";
}

std::string profile_value(Duration cost) { return decimal(cost.ns, 3) + "us"; }

std::string profile_cell(Duration cost) {
  if (cost == Duration{}) return "-";
  std::array<char, 32> text{};
  std::snprintf(text.data(), text.size(), "%.2f us", static_cast<double>(cost.ns) / 1000);
  return text.data();
}

}  // namespace

std::string machine_description() {
  utsname system{};
  uname(&system);
  std::string processor = system.machine;
  const std::string info = read_file("/proc/cpuinfo").value_or("");
  if (const std::size_t colon = info.find(": ", info.find("model name"));
      colon != std::string::npos) {
    processor = info.substr(colon + 2, info.find('\n', colon) - colon - 2);
  }
  const std::string_view release = system.release;
  return processor + ", " + std::to_string(std::thread::hardware_concurrency()) +
         " processors, Linux " + std::string(release.substr(0, release.find('-')));
}

std::string profile_file(const CostProfile& profile, const ProfileOrigin& origin) {
  std::string text =
      "# What a master spends on a message: `base`, `per_item` for each task, offer or shape in "
      "it,\n"
      "# and `per_1000_agents` of the cluster. A scenario uses it with `costs: {profile: FILE}`.\n";
  text += "machine: " + single_quoted(origin.machine) + "\n";
  text += "method: " + single_quoted(origin.method) + "\ncosts:\n";
  for (const CostSpec::OfMaster& cost : profile) {
    text += "  " + cost.type + ": {base: " + profile_value(cost.base);
    if (cost.per_item > Duration{}) text += ", per_item: " + profile_value(cost.per_item);
    if (cost.per_1000_agents > Duration{}) {
      text += ", per_1000_agents: " + profile_value(cost.per_1000_agents);
    }
    text += "}\n";
  }
  return text;
}

std::string profile_table(const CostProfile& profile) {
  std::vector<std::vector<std::string>> rows{{"message", "base", "per item", "per 1,000 agents"}};
  for (const CostSpec::OfMaster& cost : profile) {
    rows.push_back({cost.type, profile_cell(cost.base), profile_cell(cost.per_item),
                    profile_cell(cost.per_1000_agents)});
  }
  return table(rows, 1, 0);
}

}  // namespace meseta::planning
