#include "backends/linux/containers/common/variables.hpp"

namespace meseta {

NamedValues split_variables(const std::vector<std::string>& variables) {
  NamedValues values;
  for (const std::string& variable : variables) {
    const std::size_t sign = variable.find('=');
    if (sign == std::string::npos) continue;
    values.push_back({variable.substr(0, sign), variable.substr(sign + 1)});
  }
  return values;
}

std::vector<std::string> joined_variables(const NamedValues& variables) {
  std::vector<std::string> texts;
  texts.reserve(variables.size());
  for (const auto& [name, value] : variables) texts.emplace_back(name).append("=").append(value);
  return texts;
}

}  // namespace meseta
