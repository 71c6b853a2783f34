#include "text/json_text.hpp"

#include "engine/resources/compact_json.hpp"

namespace meseta {

namespace {

std::string scalar_text(const YamlNode& node) {
  if (!node.quoted) {
    if (const auto value = yaml_bool(node.text)) return *value ? "true" : "false";
    const auto read = parse_json(node.text);
    if (read && read->kind == JsonValue::Kind::Number) return node.text;
  }
  return json_quoted(node.text);
}

}  // namespace

std::string json_text(const YamlNode& node) {
  if (node.kind == YamlNode::Kind::Null) return "null";
  if (node.kind == YamlNode::Kind::Scalar) return scalar_text(node);
  if (node.kind == YamlNode::Kind::List) return json_array(node.items, json_text);
  std::vector<std::pair<std::string_view, std::string>> members;
  members.reserve(node.entries.size());
  for (const YamlEntry& entry : node.entries)
    members.emplace_back(entry.key, json_text(entry.value));
  return json_object(members);
}

}  // namespace meseta
