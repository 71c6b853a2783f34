// These functions keep fetched files from replacing the files `stdout` and `stderr` in the sandbox,
// which hold the task's output.
#pragma once

#include <cstdio>
#include <filesystem>
#include <string>

namespace meseta {

// Returns `path`, with `.fetched` appended to its first component if that component is `stdout` or
// `stderr`.
[[nodiscard]] inline std::string avoid_output_names(std::string path) {
  for (const std::filesystem::path& part : std::filesystem::path(path)) {
    const std::string& name = part.native();
    if (name == "stdout" || name == "stderr")
      path.insert(path.find(name) + name.size(), ".fetched");
    if (name != ".") break;
  }
  return path;
}

// Returns avoid_output_names(path), and prints a warning if the result differs from `path`.
[[nodiscard]] inline std::string place_in_sandbox(const std::string& path) {
  std::string place = avoid_output_names(path);
  if (place != path)
    std::fprintf(stderr, "%s holds the task's output, so the fetched file is saved as %s\n",
                 path.c_str(), place.c_str());
  return place;
}

}  // namespace meseta
