// KeeperArguments reads the last arguments of meseta-docker, which are instructions of the form
// `NAME=VALUE`. See keeper_protocol.hpp.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace meseta::docker {

class KeeperArguments {
 public:
  // `arguments` must end with a null pointer.
  explicit KeeperArguments(char** arguments) : arguments_(arguments) {}

  [[nodiscard]] std::vector<std::string> all(const std::string& name) const {
    std::vector<std::string> values;
    for (char** order = arguments_; *order != nullptr; ++order) {
      const std::string_view text = *order;
      if (text.starts_with(name + "=")) values.emplace_back(text.substr(name.size() + 1));
    }
    return values;
  }

  // Returns the value of the last order called `name`, or an empty string if there is no such
  // order.
  [[nodiscard]] std::string last(const std::string& name) const {
    const std::vector<std::string> values = all(name);
    return values.empty() ? "" : values.back();
  }

 private:
  char** arguments_;
};

}  // namespace meseta::docker
