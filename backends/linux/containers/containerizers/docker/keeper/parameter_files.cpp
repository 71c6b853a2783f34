#include "backends/linux/containers/containerizers/docker/keeper/parameter_files.hpp"

#include <unistd.h>

#include <algorithm>
#include <sstream>
#include <utility>

#include "backends/linux/containers/containerizers/docker/keeper/json_edits.hpp"
#include "backends/linux/containers/containerizers/docker/keeper_protocol.hpp"
#include "engine/base/try.hpp"

namespace meseta::docker {

namespace {

using JsonKind = JsonValue::Kind;

// Inserts the `NAME=value` lines of `text` at the front of the JSON list or object `to`. A line
// with only a name is skipped. Docker's client would take its value from the client's environment,
// which here is the task's environment and is already in the request.
Result<void> prepend_pairs(const std::string& text, JsonValue& to) {
  constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";
  std::istringstream lines(
      text.substr(text.starts_with(kByteOrderMark) ? kByteOrderMark.size() : 0));
  JsonValue pairs;
  int number = 1;
  for (std::string line; std::getline(lines, line); ++number) {
    if (line.ends_with('\r')) line.pop_back();
    line.erase(0, line.find_first_not_of(" \t"));
    if (line.empty() || line.starts_with('#')) continue;
    const std::size_t sign = line.find('=');
    if (sign == 0 || line.find_first_of(" \t") < sign || line.find('\0') != std::string::npos) {
      return refuse("line " + std::to_string(number) + ": expected NAME=VALUE");
    }
    if (sign == std::string::npos) continue;
    const bool named = to.kind == JsonKind::Object;
    if (named) pairs.keys.push_back(line.substr(0, sign));
    pairs.items.push_back(json_string(named ? line.substr(sign + 1) : line));
  }
  to.keys.insert(to.keys.begin(), pairs.keys.begin(), pairs.keys.end());
  to.items.insert(to.items.begin(), pairs.items.begin(), pairs.items.end());
  return {};
}

Result<void> add_file(std::string_view parameter, const std::string& text, JsonValue& request) {
  if (parameter == keeper_protocol::kEnvFile) {
    return prepend_pairs(text, member_of(request, "Env", JsonKind::Array));
  }
  if (parameter == keeper_protocol::kLabelFile) {
    return prepend_pairs(text, member_of(request, "Labels", JsonKind::Object));
  }
  const auto profile = parse_json(text);
  if (!profile || profile->find("defaultAction") == nullptr) {
    return refuse("expected a seccomp profile: JSON with a defaultAction");
  }
  JsonValue& host = member_of(request, "HostConfig", JsonKind::Object);
  auto& options = member_of(host, "SecurityOpt", JsonKind::Array).items;
  options.insert(options.begin(), json_string("seccomp=" + compact(*profile)));
  return {};
}

void prepend_own_variables(JsonValue& request) {
  std::vector<JsonValue> own;
  const std::string of_command = keeper_protocol::kSecretCommandVariable + std::string("=");
  for (char** variable = environ; *variable != nullptr; ++variable) {
    if (!std::string_view(*variable).starts_with(of_command)) {
      own.push_back(json_string(*variable));
    } else if (auto words = parse_json(*variable + of_command.size())) {
      member_of(request, "Cmd", JsonKind::Array).items = std::move(words->items);
    }
  }
  auto& all = member_of(request, "Env", JsonKind::Array).items;
  all.insert(all.begin(), own.begin(), own.end());
}

}  // namespace

Result<std::string> with_parameter_files(const std::string& request, const KeeperArguments& orders,
                                         const TaskUser& user) {
  // The files are limited in size because the engine repeats their contents in the container's
  // state, and that JSON must stay small enough to parse.
  constexpr std::size_t kBytesMax = kJsonSizeMax / 2;
  std::vector<std::pair<std::string, std::string>> files;
  for (const char* const parameter :
       {keeper_protocol::kEnvFile, keeper_protocol::kLabelFile, keeper_protocol::kSeccompFile}) {
    for (const std::string& path : orders.all(parameter)) files.emplace_back(parameter, path);
  }
  const bool inherits = !orders.last(keeper_protocol::kVariables).empty();
  if (files.empty() && !inherits) return request;
  // Reverse the list to keep the files in order, because each file is inserted at the front.
  std::reverse(files.begin(), files.end());
  auto all = parse_json(request);
  if (!all) return refuse("the container's configuration: " + all.error().message);
  if (inherits) prepend_own_variables(*all);
  std::size_t bytes = 0;
  const auto add = [&](const std::string& parameter, const std::string& path) -> Result<void> {
    const auto text = user.read(path, kBytesMax);
    TRY(text);
    bytes += text->size();
    if (bytes <= kBytesMax) return add_file(parameter, *text, *all);
    return refuse("expected at most " + std::to_string(kBytesMax) +
                  " bytes in total across all files");
  };
  for (const auto& [parameter, path] : files) {
    const auto added = add(parameter, path);
    if (!added)
      return refuse("parameter '" + parameter + "': " + path + ": " + added.error().message);
  }
  return compact(*all);
}

}  // namespace meseta::docker
