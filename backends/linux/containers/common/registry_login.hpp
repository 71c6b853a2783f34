// RegistryLogin is the login for a registry in Docker's configuration: config.json, or the older
// .dockercfg.
//
// Part of meseta-pull and meseta-docker, so it links little.
#pragma once

#include <string>
#include <string_view>

#include "engine/base/result.hpp"

namespace meseta {

// A configuration with this member and the value `true` has private logins.
inline constexpr const char* kPrivateLoginsKey = "mesetaPrivate";

struct RegistryLogin {
  std::string basic;  // `USER:PASSWORD` in base64, as HTTP has it; empty: none.
  std::string token;  // Exchanged for tokens that are valid for a short time; empty: none.
  // The program `docker-credential-HELPER` keeps the login; empty: none does.
  std::string helper;
  // True if an image that is pulled with this login stays closed to other frameworks.
  bool is_private = false;

  [[nodiscard]] bool empty() const { return basic.empty() && token.empty(); }
};

// `config`: the text of the configuration; empty: there is none. `registry`: as in ImageReference.
[[nodiscard]] Result<RegistryLogin> find_login(std::string_view config,
                                               const std::string& registry);

// Returns the name that Docker and its credential helpers have for a registry.
[[nodiscard]] std::string login_server(const std::string& registry);

// Returns the JSON object that stands for the login in `auths` of a configuration.
[[nodiscard]] std::string login_entry(const RegistryLogin& login);

}  // namespace meseta
