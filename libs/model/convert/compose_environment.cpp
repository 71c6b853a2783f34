#include "model/convert/compose_environment.hpp"

#include <cctype>
#include <filesystem>
#include <set>

#include "engine/base/try.hpp"
#include "model/convert/compose_networks.hpp"
#include "services/stack.hpp"

namespace meseta::convert {

namespace {

// The maximum number of environment variables of one service.
constexpr std::size_t kVariablesMax = 1000;

// Returns the prefix of the variables that `uses` sets for the service `name`, for example `MY_DB`
// for `my-db`.
std::string uses_variable_prefix(std::string name) {
  for (char& c : name) c = c == '-' ? '_' : static_cast<char>(std::toupper(c));
  return name;
}

Result<void> read_env_file(const ForeignValue& from, const ForeignFile& file,
                           ComposeVariables& variables, ComposeVariables::ServiceScope& known,
                           ComposeEnvironment& all) {
  const std::string path =
      (std::filesystem::path(file.folder) / from.text(from["path"].text())).lexically_normal();
  const bool required = !from["required"].given() || from["required"].is_true();
  const auto text = file.files.read(path);
  if (!text && file.is_file && file.is_file(path)) {
    if (required || file.content_of(path) != PathContent::Mountable) TRY(text);
    from.note("left out: " + text.error().message);
  }
  if (!text && required) from.add_problem(text.error().message);
  const auto values = variables.parse(text.value_or(""), path, &known, from["format"].is("raw"));
  TRY(values);
  for (const auto& [name, value] : *values) {
    known.from_files[name] = value;
    all.insert_or_assign(name, ComposeSetting{value, from, true});
  }
  return {};
}

// Reads the files that `env_file` lists, and adds their variables to `all`. The files can refer to
// the variables that are already in `all`, and cannot override them.
Result<void> read_env_files(const ForeignValue& from, const ForeignFile& file,
                            ComposeVariables& variables, ComposeEnvironment& all) {
  if (!from.given()) return {};
  ComposeVariables::ServiceScope known;
  for (const auto& [name, setting] : all) known.environment[name] = setting.value;
  ComposeEnvironment of_files;
  for (const ForeignValue& item : from.is_text() ? std::vector{from} : from.items())
    TRY(read_env_file(item, file, variables, known, of_files));
  all.merge(of_files);
  if (all.size() <= kVariablesMax) return {};
  return refuse(file.name + ": env_file gives a service " + std::to_string(all.size()) +
                " variables; expected at most 1000");
}

void read_variables(const ForeignValue& from, const ComposeVariables& variables,
                    ComposeEnvironment& all) {
  const auto set = [&](const std::string& name, std::optional<std::string> value,
                       const ForeignValue& at) {
    if (!value) value = variables.find(name);
    if (!value) return at.leave_out("the variable " + name + " is not set");
    at.skip();
    all.insert_or_assign(name, ComposeSetting{*value, at});
  };
  for (const ForeignValue& entry : from.entries()) {
    if (entry.is_text()) set(entry.key(), entry.text(), entry);
    if (!entry.given()) set(entry.key(), std::nullopt, entry);
  }
  for (const ForeignValue& item : from.items()) {
    if (!item.is_text()) continue;
    const std::string text = item.text();
    const std::size_t equals = text.find('=');
    set(text.substr(0, equals),
        equals == std::string::npos ? std::nullopt : std::optional(text.substr(equals + 1)), item);
  }
}

}  // namespace

Result<ComposeEnvironment> read_compose_environment(const ForeignValue& service,
                                                    const ForeignFile& file,
                                                    ComposeVariables& variables) {
  ComposeEnvironment all;
  read_variables(service["environment"], variables, all);
  TRY(read_env_files(service["env_file"], file, variables, all));
  return all;
}

void mark_env_file_values(const ForeignValue& service, const ComposeEnvironment& all,
                          const SensitiveTexts& texts, const ForeignFile& file, ServiceDraft& to) {
  std::set<std::string> names;
  for (const auto& [name, setting] : all) {
    if (setting.value.empty() || !to.has_variable(name)) continue;
    if (setting.from_env_file || texts.has_variable(name, setting.value)) names.insert(name);
  }
  for (const ForeignValue& command :
       {service["command"], service["entrypoint"], service["healthcheck"]["test"]}) {
    std::string line = command.peek();
    for (const ForeignValue& word : command.items()) line += " " + word.peek();
    if (texts.has_word_of(line)) names.insert(services::SensitiveParts::kCommands);
  }
  if (names.empty()) return;
  if (!file.with_project) {
    service.note(
        "its values from env files are stored as plain text until the masters are upgraded to "
        "0.4.0");
    return;
  }
  if (!file.asks_cluster)
    service.note("the output contains values from env files in plain text; do not commit it");
  to.set_sensitive({names.begin(), names.end()});
}

std::string address_in_variables(const ServiceDraft& service) {
  const std::string prefix = "$" + uses_variable_prefix(service.name());
  return prefix + "_HOST" + (service.has("ports") ? ":" + prefix + "_PORT" : "");
}

void follow_addresses(const std::map<std::string, std::string>& hosts, ComposeEnvironment& all,
                      ServiceDraft& to, StackDraft& stack) {
  std::vector<std::string> replaced;
  for (const auto& [name, setting] : all) {
    for (const std::string& host : host_like_words(setting.value)) {
      if (!hosts.contains(host) || !refers_to_host(name, setting.value, host)) continue;
      const std::string& id = hosts.at(host);
      const ServiceDraft& other = *stack.find(id);
      const bool used =
          &other != &to && !other.is_job() && stack.add_dependency(to, id, true, setting.from);
      const std::string prefix = uses_variable_prefix(other.name());
      if (used && name == prefix + "_HOST" && setting.value == host) {
        replaced.push_back(name);
        if (other.has("ports")) replaced.push_back(prefix + "_PORT");
        setting.from.note("is set by `uses`; the address is " + address_in_variables(other));
      } else {
        setting.from.note(
            name + " refers to " + quote_input(host) + ", which does not resolve as a host name" +
            (used ? "; set it in `command` from " + address_in_variables(other) : ""));
      }
    }
  }
  for (const std::string& name : replaced) all.erase(name);
}

}  // namespace meseta::convert
