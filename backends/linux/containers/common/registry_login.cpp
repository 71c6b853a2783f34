#include "backends/linux/containers/common/registry_login.hpp"

#include <algorithm>

#include "backends/linux/containers/common/image_reference.hpp"
#include "engine/resources/compact_json.hpp"
#include "text/base64.hpp"

namespace meseta {

namespace {

// Returns the registry that a key of the Docker configuration, such as
// `https://registry.example/v2/`, refers to. Returns an empty string if the key is invalid.
std::string registry_of(std::string_view key) {
  const std::size_t scheme = key.find("://");
  if (scheme != std::string_view::npos) key.remove_prefix(scheme + 3);
  const auto registry = parse_registry(key.substr(0, key.find('/')));
  return registry ? *registry : "";
}

const JsonValue* entry_for(const std::string& registry, const JsonValue* entries) {
  for (std::size_t i = 0; entries != nullptr && i < entries->keys.size(); ++i) {
    if (registry_of(entries->keys[i]) == registry) return &entries->items[i];
  }
  return nullptr;
}

// Returns true if `text` has only visible ASCII characters. A login is sent in an HTTP header,
// where a line break would start another header.
bool is_one_word(std::string_view text) {
  return std::all_of(text.begin(), text.end(), [](char c) { return '!' <= c && c <= '~'; });
}

}  // namespace

Result<RegistryLogin> find_login(std::string_view config, const std::string& registry) {
  if (config.empty()) return {};
  const auto json = parse_json(config);
  // The parser's error is left out, because it can quote a secret.
  if (!json) return refuse("Docker's configuration: invalid JSON");
  const auto text = [](const JsonValue* value) { return value == nullptr ? "" : value->text; };
  RegistryLogin login;
  const JsonValue* const helper = entry_for(registry, json->find("credHelpers"));
  login.helper = text(helper == nullptr ? json->find("credsStore") : helper);
  const JsonValue* const newer = json->find("auths");
  const JsonValue* const entry = entry_for(registry, newer == nullptr ? &*json : newer);
  if (entry == nullptr) return login;
  const std::string user = text(entry->find("username"));
  login.basic = user.empty() ? text(entry->find("auth"))
                             : to_base64(user + ":" + text(entry->find("password")));
  login.token = text(entry->find("identitytoken"));
  login.is_private = !login.empty() && text(json->find(kPrivateLoginsKey)) == "true";
  if (is_one_word(login.basic) && is_one_word(login.token)) return login;
  return refuse("Docker's configuration: invalid login for " + registry);
}

std::string login_server(const std::string& registry) {
  return registry == kDockerHub ? "https://index.docker.io/v1/" : registry;
}

std::string login_entry(const RegistryLogin& login) {
  return json_object(
      {{"auth", json_quoted(login.basic)}, {"identitytoken", json_quoted(login.token)}});
}

}  // namespace meseta
