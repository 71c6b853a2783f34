#include "cli/manual/examples.hpp"

#include <map>
#include <sstream>
#include <string_view>

namespace meseta {

const std::map<std::string_view, std::string_view>& help_files();

namespace cli {

std::string examples_of(const std::string& topic, std::size_t indent) {
  const std::string_view file = help_files().at("examples");
  const std::string heading = "\n[" + topic + "]\n";
  const std::size_t found = file.find(heading);
  if (found == std::string_view::npos) return {};
  std::istringstream rest{std::string(file.substr(found + heading.size()))};
  std::string text;
  for (std::string line; std::getline(rest, line) && !line.empty();) {
    text.append(indent, ' ').append(line).append("\n");
  }
  return text;
}

std::string examples_help(const std::string& topic) {
  const std::string lines = examples_of(topic, 2);
  return lines.empty() ? "" : "\nExamples:\n" + lines;
}

}  // namespace cli
}  // namespace meseta
