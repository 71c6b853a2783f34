// A Conversion is the services file for a file of Compose or Marathon, with notes on all that it
// lacks or does otherwise. docs/services/compose.md has the rules.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "engine/base/result.hpp"
#include "text/file.hpp"

namespace meseta::convert {

enum class PathContent : std::uint8_t {
  Nothing,
  Mountable,
  TooLarge,
  Placeholders,  // A folder with only such files as `.gitkeep`.
};

struct ForeignFile {
  std::string name;
  std::string text;
  FileReader& files;          // For `.env` and `env_file`.
  std::string folder;         // Absolute. Relative paths of the file begin there,
  std::string result_folder;  // and those of the result here.
  std::string space;          // Empty: it is named after the project or the group.
  std::map<std::string, std::string> variables;                    // Of the user's shell.
  bool private_network = true;                                     // For Compose.
  std::string default_space;                                       // For a project without a name.
  std::function<PathContent(const std::string& path)> content_of;  // For absolute paths.
  // Returns true if the absolute path exists and is no folder. Can be null.
  std::function<bool(const std::string& path)> is_file = {};
  bool with_project = true;   // False for a master before 0.4.0, which knows no projects.
  bool asks_cluster = false;  // True if the caller finds out whether Conversion::cures hold.
};

struct Conversion {
  std::string text;
  std::vector<std::string> notes;      // `FILE:LINE: key: what`, the first ones after `warning: `
  std::vector<std::string> obstacles;  // The same, for what keeps the result from working.
  // An obstacle in this map is none if the service has data at this path of its container.
  struct Cure {
    std::string service;
    std::string target;
  };
  std::multimap<std::string, Cure> cures = {};
};

[[nodiscard]] Result<Conversion> convert_file(const ForeignFile& file);

}  // namespace meseta::convert
