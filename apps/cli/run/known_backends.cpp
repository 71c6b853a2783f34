#include "cli/run/known_backends.hpp"

#include <algorithm>

#include "cli/run/run_scenario.hpp"

namespace meseta::cli {

namespace {

std::vector<planning::Backend>& known_backends() {
  static std::vector<planning::Backend> known{{.name = "sim", .run = simulate}};
  return known;
}

}  // namespace

std::span<const planning::Backend> backends() { return known_backends(); }

void add_backend(const planning::Backend& backend) { known_backends().push_back(backend); }

const planning::Backend* find_backend(const std::string& name) {
  const std::span<const planning::Backend> known = backends();
  const auto found = std::find_if(known.begin(), known.end(),
                                  [&](const planning::Backend& one) { return one.name == name; });
  return found == known.end() ? nullptr : &*found;
}

}  // namespace meseta::cli
