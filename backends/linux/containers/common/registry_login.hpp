// RegistryLogin is the login for a registry in Docker's configuration: config.json, or the older
// .dockercfg.
//
// Part of meseta-pull and meseta-docker, so it links little.
#pragma once

#include <string>
#include <string_view>

#include "engine/base/result.hpp"

namespace meseta {

struct RegistryLogin {
  std::string basic;  // `USER:PASSWORD` in base64, as HTTP has it; empty: none.
  std::string token;  // Exchanged for tokens that are valid for a short time; empty: none.
  // The program `docker-credential-HELPER` keeps the login; empty: none does.
  std::string helper;

  [[nodiscard]] bool empty() const { return basic.empty() && token.empty(); }
};

// `config`: the text of the configuration; empty: there is none. `registry`: as in ImageReference.
[[nodiscard]] Result<RegistryLogin> find_login(std::string_view config,
                                               const std::string& registry);

}  // namespace meseta
