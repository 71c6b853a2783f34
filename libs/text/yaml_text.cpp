#include "text/yaml_text.hpp"

#include <yaml-cpp/emitter.h>

#include <algorithm>

namespace meseta {

namespace {

bool on_one_line(const YamlNode& node) {
  return std::all_of(node.entries.begin(), node.entries.end(), [](const YamlEntry& entry) {
    return entry.value.kind == YamlNode::Kind::Scalar;
  });
}

void emit(const YamlNode& node, YAML::Emitter& out) {
  switch (node.kind) {
    case YamlNode::Kind::Null:
      out << YAML::Null;
      return;
    case YamlNode::Kind::Scalar:
      if (node.quoted) out << YAML::DoubleQuoted;
      out << node.text;
      return;
    case YamlNode::Kind::List:
      if (node.items.empty()) out << YAML::Flow;
      out << YAML::BeginSeq;
      for (const YamlNode& item : node.items) emit(item, out);
      out << YAML::EndSeq;
      return;
    case YamlNode::Kind::Map:
      if (on_one_line(node)) out << YAML::Flow;
      out << YAML::BeginMap;
      for (const YamlEntry& entry : node.entries) {
        out << YAML::Key << entry.key << YAML::Value;
        emit(entry.value, out);
      }
      out << YAML::EndMap;
  }
}

}  // namespace

std::string yaml_text(const YamlNode& root) {
  YAML::Emitter out;
  emit(root, out);
  return std::string(out.c_str()) + "\n";
}

}  // namespace meseta
