#include "cli/flags/yaml_setting.hpp"

#include <algorithm>

#include "text/json_text.hpp"

namespace meseta::cli {

namespace {

bool is_range(const YamlNode& item) {
  return !item.text.empty() && item.text.find_first_not_of("0123456789- ") == std::string::npos;
}

// Formats the items as Mesos ranges, such as `[31000-32000, 33000-34000]`, or else as a set, such
// as `{a, b}`.
Result<std::string> list_text(const std::vector<YamlNode>& items) {
  std::string text;
  for (const YamlNode& item : items) {
    if (item.kind != YamlNode::Kind::Scalar)
      return refuse("found " + describe(item) + " in a list");
    text += (text.empty() ? "" : ", ") + item.text;
  }
  const bool ranges = std::all_of(items.begin(), items.end(), is_range);
  return ranges ? "[" + text + "]" : "{" + text + "}";
}

Result<std::string> entry_text(const YamlEntry& entry) {
  const YamlNode& value = entry.value;
  auto text = value.kind == YamlNode::Kind::List ? list_text(value.items) : value.text;
  if (!text) return text;
  if (value.kind == YamlNode::Kind::Map || text->empty() || text->find(';') != std::string::npos) {
    return refuse("'" + entry.key + "': found " + describe(value) +
                  "; expected a number, a string without ';', or a list of them");
  }
  return entry.key + ":" + *text;
}

// Formats a map or a list as entries that are separated by semicolons, such as `rack:a;zone:b`.
Result<std::string> entries_text(const YamlNode& node) {
  std::string text;
  const auto add = [&](const std::string& entry) { text += (text.empty() ? "" : ";") + entry; };
  for (const YamlEntry& entry : node.entries) {
    auto formatted = entry_text(entry);
    if (!formatted) return formatted;
    add(*formatted);
  }
  for (const YamlNode& item : node.items) {
    if (item.kind != YamlNode::Kind::Scalar && item.kind != YamlNode::Kind::Map) {
      return refuse("found " + describe(item) + "; expected entries such as 'rack:a'");
    }
    auto formatted =
        item.kind == YamlNode::Kind::Map ? entries_text(item) : Result<std::string>(item.text);
    if (!formatted) return formatted;
    add(*formatted);
  }
  return text;
}

// Returns true if the node lists resources in the JSON format of Mesos, such as `[{name: cpus,
// type: SCALAR, scalar: {value: 4}}]`.
bool is_mesos_format(const YamlNode& node) {
  return node.kind == YamlNode::Kind::List && !node.items.empty() &&
         node.items.front().find("name") != nullptr && node.items.front().find("type") != nullptr;
}

}  // namespace

Result<std::string> yaml_setting(const Flag& flag, const YamlNode& value) {
  if (value.kind == YamlNode::Kind::Scalar) return value.text;
  if (flag.value == kJson || flag.name == "domain" ||
      (flag.value == kEntries && is_mesos_format(value))) {
    return json_text(value);
  }
  if (flag.value != kEntries) {
    return refuse("--" + flag.name + ": found " + describe(value) +
                  "; expected a single value, as on the command line");
  }
  auto text = entries_text(value);
  return text ? text : refuse("--" + flag.name + ": " + text.error().message);
}

}  // namespace meseta::cli
