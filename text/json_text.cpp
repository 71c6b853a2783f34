#include "text/json_text.hpp"

#include "engine/resources/json_value.hpp"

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
  std::string text;
  switch (node.kind) {
    case YamlNode::Kind::Null:
      return "null";
    case YamlNode::Kind::Scalar:
      return scalar_text(node);
    case YamlNode::Kind::List:
      for (const YamlNode& item : node.items) text += (text.empty() ? "" : ",") + json_text(item);
      return "[" + text + "]";
    case YamlNode::Kind::Map:
      for (const YamlEntry& entry : node.entries) {
        text += (text.empty() ? "" : ",") + json_quoted(entry.key) + ":" + json_text(entry.value);
      }
      return "{" + text + "}";
  }
  return text;
}

}  // namespace meseta
