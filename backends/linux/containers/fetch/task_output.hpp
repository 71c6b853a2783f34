// Keeps fetched files from replacing `stdout` and `stderr`, which have the output of the task.
#pragma once

#include <cstdio>
#include <filesystem>
#include <string>

namespace meseta {

// The path itself, unless it begins with one of the two names. That name then ends with `.fetched`.
[[nodiscard]] inline std::string beside_task_output(std::string path) {
  for (const std::filesystem::path& part : std::filesystem::path(path)) {
    const std::string& name = part.native();
    if (name == "stdout" || name == "stderr")
      path.insert(path.find(name) + name.size(), ".fetched");
    if (name != ".") break;
  }
  return path;
}

// The same, with a warning if it is another path.
[[nodiscard]] inline std::string place_in_sandbox(const std::string& path) {
  std::string place = beside_task_output(path);
  if (place != path)
    std::fprintf(stderr, "%s is the output of the task; the fetched file is %s\n", path.c_str(),
                 place.c_str());
  return place;
}

}  // namespace meseta
