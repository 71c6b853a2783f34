#include "cli/flags/flag_sources.hpp"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <set>
#include <string_view>
#include <utility>

#include "cli/flags/flag_text.hpp"
#include "cli/flags/login_source.hpp"
#include "cli/flags/mesos_names.hpp"
#include "cli/flags/yaml_setting.hpp"
#include "engine/base/try.hpp"
#include "text/file.hpp"
#include "text/yaml.hpp"

namespace meseta::cli {

namespace {

// The prefix of the variables of libprocess, which is the network library of Mesos.
constexpr std::string_view kLibprocessPrefix = "LIBPROCESS_";
// The prefixes of environment variables that set flags, with the highest precedence first.
constexpr std::array<std::string_view, 3> kPrefixes{"MESETA_", "MESOS_", kLibprocessPrefix};

// Returns true if the flag `name` can be set by an environment variable with this prefix.
bool has_variable(std::string_view prefix, std::string_view name) {
  return !name.empty() && (prefix != kLibprocessPrefix || name.starts_with("ssl-"));
}

std::string variable_name(std::string_view prefix, std::string name) {
  std::transform(name.begin(), name.end(), name.begin(), [](char c) {
    if (c == '-') return '_';
    return 'a' <= c && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
  });
  return std::string(prefix) + name;
}

// An environment variable that has one of the prefixes in kPrefixes and a non-empty value.
struct Variable {
  std::string variable;
  std::string name;  // The name without its prefix, spelled like a flag, such as `work-dir`.
  std::string value;
};

// Returns all variables of this process that could set a flag, sorted by name.
std::vector<Variable> variables() {
  std::vector<Variable> all;
  for (char** entry = environ; *entry != nullptr; ++entry) {
    const std::string text = *entry;
    const std::size_t sign = std::min(text.find('='), text.size());
    for (const std::string_view prefix : kPrefixes) {
      if (!text.starts_with(prefix) || sign + 1 >= text.size()) continue;
      std::string name = text.substr(prefix.size(), sign - prefix.size());
      std::transform(name.begin(), name.end(), name.begin(), [](char c) {
        if (c == '_') return '-';
        return 'A' <= c && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
      });
      if (!has_variable(prefix, name)) continue;
      all.push_back({text.substr(0, sign), std::move(name), text.substr(sign + 1)});
    }
  }
  std::sort(all.begin(), all.end(),
            [](const Variable& a, const Variable& b) { return a.variable < b.variable; });
  return all;
}

// Converts the value of an environment variable to a flag value. For a boolean flag, `1` and `0`
// are accepted, as in Mesos. Quotes and a trailing carriage return are removed, because some
// programs that load variables from a file leave them in the values.
std::string value_of(const Flag& flag, std::string value) {
  if (value.ends_with('\r')) value.pop_back();
  value = unquoted(std::move(value));
  if (!flag.value.empty() && flag.value != kBool) return value;
  return bool_text(value);
}

Result<void> add_variables(const CommandLine& line, Flags& flags) {
  for (const std::string_view prefix : kPrefixes) {
    for (const Flag& flag : line.flags) {
      for (const std::string& name : {flag.name, flag.alias}) {
        const std::string variable = variable_name(prefix, name);
        const char* const value =
            has_variable(prefix, name) ? std::getenv(variable.c_str()) : nullptr;
        if (value == nullptr || *value == '\0') continue;
        TRY(flags.add(flag, value_of(flag, value), variable));
      }
    }
  }
  for (const Variable& variable : variables()) {
    // Unlike the loop above, this also finds a flag by its old Mesos name.
    if (const Flag* const flag = line.find(variable.name)) {
      const std::string value = value_of(*flag, variable.value);
      TRY(flags.add(*flag, value, variable.variable));
      continue;
    }
    if (line.configurable && protects_cluster(variable.name)) {
      return refuse(variable.variable + ": " + mesos_advice(variable.name));
    }
  }
  return {};
}

std::string unknown_key(const CommandLine& line, const std::string& key) {
  if (const std::string why = mesos_advice(key); !why.empty()) return key + ": " + why;
  const std::string near = line.nearest(key);
  return "unknown flag '" + key + "'; " +
         (near.empty() ? "see `meseta help " + line.command + "`" : "did you mean " + near + "?");
}

bool is_known_flag(const std::vector<const CommandLine*>& lines, const std::string& name) {
  return std::any_of(lines.begin(), lines.end(),
                     [&](const CommandLine* line) { return line->find(name) != nullptr; });
}

Result<void> add_file(const CommandLine& line, const std::string& path, Flags& flags,
                      const std::vector<const CommandLine*>& others) {
  const auto text = DiskFiles().read(path);
  if (!text) return refuse("--config: " + text.error().message);
  const Sources sources{.file = path, .overrides = {}};
  const auto root = parse_yaml(*text, sources);
  TRY(root);
  const auto refuse_at = [&](TextPlace place, const std::string& why) {
    return refuse(sources.describe(place) + ": " + why);
  };
  if (root->kind != YamlNode::Kind::Map && root->kind != YamlNode::Kind::Null) {
    return refuse_at(root->place,
                     "found " + describe(*root) + "; expected flags such as 'port: 5050'");
  }
  std::set<const Flag*> seen;
  for (const YamlEntry& entry : root->entries) {
    const Flag* const flag = entry.key == "config" ? nullptr : line.find(entry.key);
    const bool of_another = entry.key != "config" && is_known_flag(others, entry.key);
    if (flag == nullptr && !line.configurable && of_another) continue;
    if (flag == nullptr) return refuse_at(entry.place, unknown_key(line, entry.key));
    if (!seen.insert(flag).second)
      return refuse_at(entry.place, "--" + flag->name + " is set twice");
    const YamlNode& value = entry.value;
    if (value.kind == YamlNode::Kind::Null) {
      return refuse_at(value.place, "--" + flag->name + ": missing value");
    }
    const auto setting = yaml_setting(*flag, value);
    if (!setting) return refuse_at(value.place, setting.error().message);
    TRY(flags.add(*flag, *setting, sources.describe(value.place)));
  }
  return {};
}

// Returns a copy of `line` with only the flags that the environment and the configuration file can
// set.
CommandLine with_settable_flags(const CommandLine& line) {
  CommandLine part = line;
  if (line.configurable) return part;
  std::erase_if(part.flags, [](const Flag& flag) {
    return flag.name != "config" && flag.name != "master" && flag.name != "credential" &&
           flag.name != "request-timeout" && !flag.name.starts_with("ssl-");
  });
  return part;
}

// The key under which add_sources() stores a deferred error in Flags. No real flag has this name.
constexpr const char* kSourceError = "error of a source";

// Returns true for the subcommands that do not connect to a master when they act on a state folder,
// unless the user has typed --config.
bool may_need_no_connection(const CommandLine& line, const Flags& typed) {
  constexpr std::array kCommands{"ps", "scale", "restart", "rollback", "down"};
  return !typed.has("config") && std::count(kCommands.begin(), kCommands.end(), line.command) > 0;
}

}  // namespace

bool is_client(const CommandLine& line) {
  return !line.configurable && line.find("credential") != nullptr;
}

Result<void> add_sources(const CommandLine& line, Flags& flags,
                         const std::vector<const CommandLine*>& others) {
  if (!line.configurable && !is_client(line)) return {};
  const CommandLine part = with_settable_flags(line);
  const bool defers = may_need_no_connection(line, flags);
  auto added = add_variables(part, flags);
  if (const auto file = flags.get("config"); added && file)
    added = add_file(part, *file, flags, others);
  if (added && is_client(line)) add_login(flags);
  if (added || !defers) return added;
  return flags.add({.name = kSourceError, .value = "TEXT"}, added.error().message, "");
}

Result<void> check_sources(const Flags& flags) {
  if (const auto error = flags.get(kSourceError)) return refuse(*error);
  return {};
}

std::vector<std::string> unknown_variables(const CommandLine& line,
                                           const std::vector<const CommandLine*>& others) {
  std::vector<std::string> warnings;
  if (!line.configurable && !is_client(line)) return warnings;
  const CommandLine part = with_settable_flags(line);
  for (const auto& [variable, name, value] : variables()) {
    if (part.find(name) != nullptr || is_set_by_mesos(name) || is_known_flag(others, name))
      continue;
    if (const std::string advice = mesos_advice(name); line.configurable && !advice.empty()) {
      warnings.push_back(std::string(variable).append(": ignored: ").append(advice));
      continue;
    }
    const std::string near = part.nearest(name);
    if (near.empty() && !line.configurable) continue;
    warnings.push_back(
        variable + ": unknown flag, ignored" +
        (near.empty() ? "" : "; did you mean " + variable_name("MESETA_", near) + "?"));
  }
  return warnings;
}

}  // namespace meseta::cli
