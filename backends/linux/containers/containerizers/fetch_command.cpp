#include "backends/linux/containers/containerizers/fetch_command.hpp"

#include <algorithm>
#include <filesystem>
#include <functional>
#include <initializer_list>
#include <system_error>

namespace meseta {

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
  for (const api::Command::File& file : files) {
    add({"--uri", file.uri});
    if (!file.name.empty()) add({"--output", file.name});
    if (file.executable) add({"--executable"});
    if (file.extract) add({"--extract"});
    if (file.cached) add({"--cached"});
  }
  return arguments;
}

}  // namespace meseta
