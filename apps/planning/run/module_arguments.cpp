#include "planning/run/module_arguments.hpp"

namespace meseta::planning {

namespace {

std::vector<std::string> module_flags;

}  // namespace

const std::vector<std::string>& module_arguments() { return module_flags; }

void add_module_argument(const std::string& flag, const std::string& value) {
  module_flags.insert(module_flags.end(), {flag, value});
}

}  // namespace meseta::planning
