#include "model/reader/endless_run.hpp"

#include "model/reader/scenario_tree.hpp"
#include "text/file.hpp"

namespace meseta {

bool lacks_duration(const std::string& path, const std::vector<std::string>& overrides) {
  const auto text = DiskFiles().read(path);
  if (!text) return false;
  const auto root = scenario_tree(*text, {.file = path, .overrides = overrides});
  return root && !root->entries.empty() && root->find("duration") == nullptr;
}

}  // namespace meseta
