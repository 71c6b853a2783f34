// This file handles the environment variables of the helper programs that an agent runs on the host
// for a task.
//
// meseta-init has the agent's privileges, and carries the task's variables in its own environment.
// The C library acts on some variables before main() begins, even in a static program. To make them
// harmless, each variable of the task is passed "wrapped" as `=NAME=value`, which is a variable
// with an empty name.
//
// This file is part of meseta-init, so it uses only the standard library.
#pragma once

#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <vector>

namespace meseta {

// The variables of the agent's environment that are passed on to the programs that fetch files and
// pull images. They configure proxies and certificate authorities.
inline constexpr std::array kDownloadVariables{"HTTPS_PROXY", "https_proxy",   "http_proxy",
                                               "ALL_PROXY",   "all_proxy",     "NO_PROXY",
                                               "no_proxy",    "SSL_CERT_FILE", "SSL_CERT_DIR"};

// Returns true if `variable`, which has the form `NAME=value`, is one of kDownloadVariables.
[[nodiscard]] inline bool is_download_variable(std::string_view variable) {
  const std::string_view name = variable.substr(0, variable.find('='));
  return std::count(kDownloadVariables.begin(), kDownloadVariables.end(), name) > 0;
}

[[nodiscard]] inline std::vector<std::string> wrapped_variables(std::vector<std::string> all) {
  for (std::string& variable : all) variable.insert(0, "=");
  return all;
}

// Removes the leading `=` from each wrapped variable. A variable without it stays unchanged,
// because agents of earlier versions do not wrap variables.
[[nodiscard]] inline std::vector<std::string> unwrapped_variables(std::vector<std::string> all) {
  for (std::string& variable : all) {
    if (variable.starts_with('=')) variable.erase(0, 1);
  }
  return all;
}

// Removes the leading `=` from each wrapped variable, in place. `all` is a null-terminated array
// such as `environ`.
inline void unwrap_variables(char** all) {
  for (; *all != nullptr; ++all) {
    if (**all == '=') ++*all;
  }
}

}  // namespace meseta
