#include "cli/linux/cluster/master_command.hpp"

#include <sstream>

#include "cli/flags/exit_status.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

int run_with_master(MasterAction action, const Flags& flags) {
  auto master = MasterQuery::of(flags);
  if (!master) return bad_input(master.error().message);
  const auto text = action(*master, flags);
  return text ? print_out(*text, Met) : bad_input(without_controls(text.error().message));
}

std::string report_line(const std::string& text) { return without_controls(text) + "\n"; }

Result<std::vector<std::string>> listed_names(const std::string& text) {
  std::vector<std::string> names;
  std::istringstream list(text + ",");
  for (std::string name; std::getline(list, name, ',');) {
    if (name.empty() || name.find(' ') != std::string::npos) {
      return refuse("'" + text + "': expected names separated by commas, as in 'node-1,node-2'");
    }
    names.push_back(name);
  }
  return names;
}

std::string first_names(std::vector<std::string> names, std::size_t count) {
  constexpr std::size_t kShownMax = 10;
  if (names.size() > kShownMax) names.resize(kShownMax);
  return join_texts(names, ", ") +
         (count > names.size() ? " and " + std::to_string(count - names.size()) + " more" : "");
}

}  // namespace meseta::cli
