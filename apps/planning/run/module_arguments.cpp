#include "planning/run/module_arguments.hpp"

namespace meseta::planning {

namespace {

std::vector<std::string> loaded_by;

}  // namespace

const std::vector<std::string>& module_arguments() { return loaded_by; }

void add_module_argument(const std::string& flag, const std::string& value) {
  loaded_by.insert(loaded_by.end(), {flag, value});
}

}  // namespace meseta::planning
