#include "model/reader/part_place.hpp"

#include <algorithm>

#include "engine/resources/text_cursor.hpp"
#include "model/reader/overrides.hpp"
#include "text/file.hpp"
#include "text/yaml.hpp"

namespace meseta {

namespace {

// Removes the first key or index from the path `part`, and returns the matching child of `node`, or
// null if there is no such child. Sets `place` to the position of the child.
const YamlNode* step_down(const YamlNode& node, std::string_view& part, TextPlace& place) {
  const bool indexed = part.starts_with('[');
  const std::size_t end = std::min(part.find_first_of(".[", 1), part.size());
  const std::string_view step = part.substr(0, end);
  part.remove_prefix(std::min(end + (part.substr(end).starts_with('.') ? 1 : 0), part.size()));
  if (indexed) {
    const auto index = read_number(step.substr(1, step.size() - 2));
    if (!index || *index >= node.items.size()) return nullptr;
    const YamlNode& item = node.items[*index];
    place = item.place;
    return &item;
  }
  const auto entry = std::find_if(node.entries.begin(), node.entries.end(),
                                  [step](const YamlEntry& one) { return one.key == step; });
  if (entry == node.entries.end()) return nullptr;
  // Use the position of the key, unless an override replaced the value.
  place = entry->value.place.overridden() ? entry->value.place : entry->place;
  return &entry->value;
}

}  // namespace

std::string place_of_part(const std::string& file, const std::vector<std::string>& overrides,
                          std::string_view part) {
  const Sources sources{.file = file, .overrides = overrides};
  DiskFiles files;
  const auto text = files.read(file);
  if (!text) return file;
  auto root = parse_yaml(*text, sources);
  if (!root || !apply_overrides(*root, sources)) return file;
  TextPlace place;
  for (const YamlNode* node = &*root; node != nullptr && !part.empty();) {
    node = step_down(*node, part, place);
  }
  return sources.describe(place);
}

}  // namespace meseta
