#include "backends/linux/containers/containerizers/fetch_command.hpp"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <functional>
#include <initializer_list>
#include <system_error>

namespace meseta {

namespace {

// Adds the arguments that tell meseta-fetch how to run `hadoop`. `hadoop` runs as the task's user,
// who can read its environment. So it gets only variables that hold paths, and no variables with
// credentials.
void add_hadoop(std::string home, std::vector<std::string>& arguments) {
  const char* const usual_home = std::getenv("HADOOP_HOME");
  if (home.empty() && usual_home != nullptr) home = usual_home;
  if (!home.empty()) {
    std::error_code error;
    home = std::filesystem::absolute(home, error);
    arguments.insert(arguments.end(), {"--hadoop", home + "/bin/hadoop", "--hadoop-variable",
                                       "HADOOP_HOME=" + home});
  }
  for (const char* const name :
       {"PATH", "JAVA_HOME", "HADOOP_CONF_DIR", "HADOOP_CLASSPATH", "KRB5_CONFIG"}) {
    if (const char* const value = std::getenv(name))
      arguments.insert(arguments.end(), {"--hadoop-variable", std::string(name) + "=" + value});
  }
}

// Returns the absolute path for a relative URI that stays below `home`. Any other URI is returned
// unchanged, and the fetcher refuses it if it is relative.
std::string resolve_relative_uri(const std::string& home, const std::string& uri) {
  // The fetcher also skips leading whitespace.
  const std::size_t start = uri.find_first_not_of(" \t\r\n");
  if (home.empty() || start == std::string::npos) return uri;
  const std::string path = uri.substr(start, uri.find("#sha256=") - start);
  if (path.empty() || path.starts_with('/') || path.find("://") != std::string::npos ||
      ("/" + path + "/").find("/../") != std::string::npos) {
    return uri;
  }
  return home + (home.ends_with('/') ? "" : "/") + uri.substr(start);
}

}  // namespace

std::vector<std::string> fetch_command(const std::string& programs,
                                       const std::vector<api::Command::File>& files,
                                       const SandboxOptions& sandboxes,
                                       const std::optional<Owner>& owner) {
  if (files.empty()) return {};
  std::vector<std::string> arguments{programs + "meseta-fetch"};
  const auto add = [&](std::initializer_list<std::string> more) {
    arguments.insert(arguments.end(), more);
  };
  std::error_code error;
  add({"--kept-layers", std::filesystem::absolute(sandboxes.image_store, error), "--kept-fetched",
       std::filesystem::absolute(sandboxes.fetch_cache, error)});
  if (sandboxes.fetch_cache_bytes_max > 0 &&
      std::any_of(files.begin(), files.end(), std::mem_fn(&api::Command::File::cached))) {
    add({"--cache-dir", fetch_cache_of(owner, sandboxes.fetch_cache), "--cache-bytes-max",
         std::to_string(sandboxes.fetch_cache_bytes_max)});
  }
  add_hadoop(sandboxes.hadoop_home, arguments);
  for (const api::Command::File& file : files) {
    add({"--uri", resolve_relative_uri(sandboxes.frameworks_home, file.uri)});
    if (!file.name.empty()) add({"--output", file.name});
    if (file.executable) add({"--executable"});
    if (file.extract) add({"--extract"});
    if (file.cached) add({"--cached"});
  }
  return arguments;
}

}  // namespace meseta
