#include "model/convert/compose_outline.hpp"

#include <map>

#include "engine/base/digest.hpp"
#include "services/data/project_match.hpp"

namespace meseta::convert {

namespace {

void fold_outline(std::string_view key, const YamlNode& node, Digest& digest) {
  const std::string_view text = key == "image" ? services::repository_of(node.text) : node.text;
  digest.fold_bytes(key.data(), key.size());
  digest.fold_bytes(text.data(), text.size());
  digest.fold(node.items.size() + node.entries.size());
  for (const YamlNode& item : node.items) fold_outline("", item, digest);
  std::map<std::string_view, const YamlNode*> sorted;
  for (const YamlEntry& entry : node.entries) sorted[entry.key] = &entry.value;
  for (const auto& [name, value] : sorted) fold_outline(name, *value, digest);
}

}  // namespace

std::string outline_of(const YamlNode& root) {
  constexpr std::size_t kDigits = 16;
  Digest digest;
  fold_outline("", root, digest);
  // The "v" makes the outline a valid name, which must begin with a letter.
  return "v" + digest.hex().substr(0, kDigits);
}

}  // namespace meseta::convert
