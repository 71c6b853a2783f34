#include "model/reader/short_forms.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "engine/resources/text_cursor.hpp"
#include "engine/resources/text_form.hpp"
#include "model/reader/resource_texts.hpp"
#include "text/shell_word.hpp"

namespace meseta {

namespace {

YamlNode scalar_at(TextPlace place, std::string text) {
  return {.kind = YamlNode::Kind::Scalar, .place = place, .text = std::move(text)};
}

void drop_extensions(YamlNode& map) {
  std::erase_if(map.entries, [](const YamlEntry& entry) { return entry.key.starts_with("x-"); });
}

void expand_variables(YamlNode& list, Findings& findings) {
  if (list.kind != YamlNode::Kind::List) return;
  list.kind = YamlNode::Kind::Map;
  for (const YamlNode& item : std::exchange(list.items, {})) {
    const std::size_t equals = item.text.find('=');
    if (equals == std::string::npos) {
      return findings.refuse(item.place,
                             "the variable is " + describe(item) + "; expected NAME=value");
    }
    list.entries.push_back({item.text.substr(0, equals), item.place,
                            scalar_at(item.place, item.text.substr(equals + 1))});
  }
}

void expand_port(YamlNode& port, Findings& findings) {
  if (!port.quoted && port.text.find_first_of(":/") == std::string::npos) return;
  YamlNode map{.kind = YamlNode::Kind::Map, .place = port.place};
  const auto set = [&](const char* key, std::string text) {
    map.entries.push_back({key, port.place, scalar_at(port.place, std::move(text))});
  };
  const std::size_t slash = port.text.find('/');
  const std::string numbers = port.text.substr(0, slash);
  const std::size_t colon = numbers.find(':');
  if (colon != numbers.rfind(':')) {
    return findings.refuse(port.place,
                           "the port is " + describe(port) +
                               "; expected PORT or HOST:PORT, as in 31080:80, without an address");
  }
  if (colon != std::string::npos) set("host", numbers.substr(0, colon));
  set("port", numbers.substr(colon + 1));
  if (slash != std::string::npos) set("protocol", port.text.substr(slash + 1));
  port = std::move(map);
}

void expand_published(YamlNode& item, Findings& findings) {
  if (!item.quoted && item.text.find_first_of(":/") == std::string::npos) return;
  const bool is_local = item.text.starts_with("127.0.0.1:");
  YamlNode port = item;
  if (is_local || item.text.starts_with("0.0.0.0:")) port.text.erase(0, port.text.find(':') + 1);
  if (port.text.find(':') != port.text.rfind(':')) {
    return findings.refuse(item.place, "the port is " + describe(item) +
                                           "; expected PORT, PORT:TO or 127.0.0.1:PORT:TO");
  }
  port.quoted = true;
  expand_port(port, findings);
  const bool has_both = port.find("host") != nullptr;
  for (YamlEntry& entry : port.entries) {
    if (has_both && entry.key != "protocol") entry.key = entry.key == "host" ? "port" : "to";
  }
  if (is_local) port.entries.push_back({"loopback", item.place, scalar_at(item.place, "true")});
  item = std::move(port);
}

// Converts a memory or disk amount that has a unit to megabytes, for example `mem:1GB` to
// `mem:1024`. Returns any other amount unchanged.
std::string in_megabytes(const std::string& amount) {
  const std::size_t colon = amount.find(':');
  if (colon == std::string::npos) return amount;
  std::string name = amount.substr(0, colon);
  std::erase(name, ' ');
  std::string value = amount.substr(colon + 1);
  value.erase(0, value.find_first_not_of(' '));
  value.erase(value.find_last_not_of(" \n") + 1);
  const auto megabytes = parse_megabytes(value);
  const bool is_size = name == "mem" || name == "disk" || name == "memory";
  if (!is_size || !megabytes || value.back() <= '9') return amount;
  return name + ":" + std::to_string(*megabytes);
}

void expand_resources(YamlNode& node, Findings& findings) {
  for (const YamlEntry& entry : std::exchange(node.entries, {})) {
    const std::string amount = entry.key + ":" + entry.value.text;
    if (amount.find_first_of(";[{") != std::string::npos ||
        !parse_resources(in_megabytes(amount))) {
      return findings.refuse(entry.value.place,
                             quote_input(entry.key) + " is " + describe(entry.value) +
                                 "; expected an amount, as in {cpus: 0.5, mem: 256MB}");
    }
    node.kind = YamlNode::Kind::Scalar;
    node.text += (node.text.empty() ? "" : ";") + amount;
  }
  const std::string text = std::exchange(node.text, {});
  for (std::size_t begin = 0; begin <= text.size();) {
    const std::size_t end = std::min(text.find(';', begin), text.size());
    node.text += (begin == 0 ? "" : ";") + in_megabytes(text.substr(begin, end - begin));
    begin = end + 1;
  }
}

void expand_command(YamlEntry& command, bool of_companion, Findings& findings) {
  YamlNode& list = command.value;
  if (list.items.empty() || list.items.front().text.empty()) {
    return findings.refuse(list.place,
                           "command does not name a program; expected a list such as [sleep, 60]");
  }
  std::string line;
  for (const YamlNode& word : list.items) {
    if (word.kind != YamlNode::Kind::Scalar) {
      return findings.refuse(word.place,
                             "an item of command is " + describe(word) + "; expected a string");
    }
    line += (line.empty() ? "" : " ") + shell_word(word.text);
  }
  if (of_companion) {
    list = scalar_at(list.place, line);
  } else {
    command.key = "arguments";
  }
}

struct ShortFormWalk {
  bool only_lists;
  Findings findings;

  void expand_program(YamlNode& program, bool companion) {
    drop_extensions(program);
    for (YamlEntry& entry : program.entries) {
      YamlNode& value = entry.value;
      if (entry.key == "environment") expand_variables(value, findings);
      for (YamlNode& item : value.items) {
        if (entry.key == "ports") expand_port(item, findings);
        if (entry.key == "publish") expand_published(item, findings);
        if (entry.key == "sidecars" || entry.key == "before") expand_program(item, true);
      }
      if (only_lists) continue;
      if (entry.key == "health") expand_program(value, false);
      if (entry.key == "resources") expand_resources(value, findings);
      if (entry.key == "command" && value.kind == YamlNode::Kind::List &&
          program.find("arguments") == nullptr) {
        expand_command(entry, companion, findings);
      }
    }
  }

  Result<void> expand(YamlNode& root) {
    for (YamlEntry& entry : root.entries) {
      if (entry.key != "services" && entry.key != "jobs") continue;
      for (YamlNode& program : entry.value.items) expand_program(program, false);
    }
    if (findings.any()) return std::unexpected(*findings.error());
    return {};
  }
};

}  // namespace

Result<void> expand_short_lists(YamlNode& root, const Sources& sources) {
  // Remove the `x-` keys before the overrides are applied, so that an override of such a key is
  // refused. It would have no effect, because the YAML aliases of the key are already expanded.
  drop_extensions(root);
  return ShortFormWalk{true, Findings(sources)}.expand(root);
}

Result<void> expand_short_forms(YamlNode& root, const Sources& sources) {
  return ShortFormWalk{false, Findings(sources)}.expand(root);
}

}  // namespace meseta
