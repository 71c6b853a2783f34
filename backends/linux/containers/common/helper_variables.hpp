// The variables of the programs that an agent runs on the host for a task.
//
// An init has the agent's rights, and carries the variables of its task. The C library obeys some
// variables before main() begins, even in a static program. So each of the task's arrives wrapped,
// as `=NAME=value`, which has no name.
//
// Part of meseta-init: standard library only.
#pragma once

#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <vector>

namespace meseta {

// What fetches and pulls get of the agent's environment: proxies and certificate authorities.
inline constexpr std::array kDownloadVariables{"HTTPS_PROXY", "https_proxy",   "http_proxy",
                                               "ALL_PROXY",   "all_proxy",     "NO_PROXY",
                                               "no_proxy",    "SSL_CERT_FILE", "SSL_CERT_DIR"};

// `variable`: `NAME=value`.
[[nodiscard]] inline bool is_download_variable(std::string_view variable) {
  const std::string_view name = variable.substr(0, variable.find('='));
  return std::count(kDownloadVariables.begin(), kDownloadVariables.end(), name) > 0;
}

[[nodiscard]] inline std::vector<std::string> wrapped_variables(std::vector<std::string> all) {
  for (std::string& variable : all) variable.insert(0, "=");
  return all;
}

// Agents of earlier versions wrap nothing.
[[nodiscard]] inline std::vector<std::string> unwrapped_variables(std::vector<std::string> all) {
  for (std::string& variable : all) {
    if (variable.starts_with('=')) variable.erase(0, 1);
  }
  return all;
}

// The same in place, for `environ`.
inline void unwrap_variables(char** all) {
  for (; *all != nullptr; ++all) {
    if (**all == '=') ++*all;
  }
}

}  // namespace meseta
