#include "cli/run/known_backends.hpp"

#include <algorithm>

#include "cli/run/run_scenario.hpp"

namespace meseta::cli {

namespace {

std::vector<Backend>& known_backends() {
  static std::vector<Backend> known{{.name = "sim", .run = simulate}};
  return known;
}

}  // namespace

std::span<const Backend> backends() { return known_backends(); }

void add_backend(const Backend& backend) { known_backends().push_back(backend); }

const Backend* find_backend(const std::string& name) {
  const std::span<const Backend> known = backends();
  const auto found = std::find_if(known.begin(), known.end(),
                                  [&](const Backend& one) { return one.name == name; });
  return found == known.end() ? nullptr : &*found;
}

}  // namespace meseta::cli
