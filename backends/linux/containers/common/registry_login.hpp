// RegistryLogin is the login for an image registry, read from Docker's configuration file
// config.json or the older .dockercfg.
//
// This file is linked into meseta-pull and meseta-docker, so it has few dependencies.
#pragma once

#include <string>
#include <string_view>

#include "engine/base/result.hpp"

namespace meseta {

// If a Docker configuration has this key with the value `true`, its logins are private. See
// RegistryLogin::is_private.
inline constexpr const char* kPrivateLoginsKey = "mesetaPrivate";

struct RegistryLogin {
  // `USER:PASSWORD` in base64, as for HTTP basic authentication. Empty if there is no password.
  std::string basic;
  // An identity token, which is exchanged for short-lived access tokens. Empty if there is no
  // token.
  std::string token;
  // The NAME of the program `docker-credential-NAME` that stores the login, or empty if no
  // credential helper is configured.
  std::string helper;
  // True if other frameworks may not use an image that was pulled with this login.
  bool is_private = false;

  [[nodiscard]] bool empty() const { return basic.empty() && token.empty(); }
};

// Returns the login for `registry` from `config`, the text of a Docker configuration. The login is
// empty if `config` is empty or has no entry for the registry. `registry` has the form
// `HOST[:PORT]`.
[[nodiscard]] Result<RegistryLogin> find_login(std::string_view config,
                                               const std::string& registry);

// Returns the name that Docker and its credential helpers have for a registry.
[[nodiscard]] std::string login_server(const std::string& registry);

// Returns the JSON object that stands for the login in `auths` of a configuration.
[[nodiscard]] std::string login_entry(const RegistryLogin& login);

}  // namespace meseta
