// These functions keep fetched files from replacing the files `stdout` and `stderr` in the sandbox,
// which hold the task's output.
#pragma once

#include <cstdio>
#include <filesystem>
#include <string>

namespace meseta {

// Returns `path`, with `.fetched` appended to its first component if that component is `stdout` or
// `stderr`.
[[nodiscard]] inline std::string beside_task_output(std::string path) {
  for (const std::filesystem::path& part : std::filesystem::path(path)) {
    const std::string& name = part.native();
    if (name == "stdout" || name == "stderr")
      path.insert(path.find(name) + name.size(), ".fetched");
    if (name != ".") break;
  }
  return path;
}

// Returns beside_task_output(path), and prints a warning if the result differs from `path`.
[[nodiscard]] inline std::string place_in_sandbox(const std::string& path) {
  std::string place = beside_task_output(path);
  if (place != path)
    std::fprintf(stderr, "%s holds the task's output, so the fetched file is saved as %s\n",
                 path.c_str(), place.c_str());
  return place;
}

}  // namespace meseta
