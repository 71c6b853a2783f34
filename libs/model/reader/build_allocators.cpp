#include <algorithm>
#include <filesystem>

#include "engine/resources/text_cursor.hpp"
#include "model/reader/builders.hpp"
#include "modules/loader/modules.hpp"
#include "text/known_names.hpp"

namespace meseta {

namespace {

std::string build_allocator(const std::string& name, TextPlace place, FileReader& files,
                            Findings& findings) {
  if (!is_policy_script(name)) {
    const std::vector<std::string> known = process_modules().policy_names();
    if (std::find(known.begin(), known.end(), name) == known.end()) {
      findings.refuse(place, "there is no allocator " + quote_input(name) +
                                 known_names(name, known, "") +
                                 ", a FILE.lua, or a module that --modules loads");
    }
    return name;
  }
  std::filesystem::path path(name);
  if (!place.overridden())
    path = std::filesystem::path(findings.sources().file).parent_path() / path;
  path = normalized_path(path);
  if (const auto text = files.read(path.string()); !text)
    findings.refuse(place, text.error().message);
  std::error_code error;
  return normalized_path(std::filesystem::absolute(path, error));
}

}  // namespace

std::vector<std::string> build_allocators(const scenario::Policy& from, FileReader& files,
                                          const Building& building) {
  const auto& [places, findings] = building;
  std::vector<std::string> names{
      build_allocator(from.allocator(), places.of(from, "allocator"), files, findings)};
  for (int i = 0; i < from.compare_with_size(); ++i) {
    const TextPlace place = places.of_item(from, "compare_with", i);
    names.push_back(build_allocator(from.compare_with(i), place, files, findings));
  }
  return names;
}

}  // namespace meseta
