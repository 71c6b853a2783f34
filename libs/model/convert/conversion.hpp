// A Conversion is the services file for a file of Compose or Marathon, with notes on all that it
// lacks or does otherwise. docs/services/compose.md has the rules.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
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

// The files that Docker's Compose is to merge. They name no other files than each other, and their
// variables have been replaced.
struct MergeRequest {
  std::map<std::string, std::string> texts;  // By the name of the file.
  std::vector<std::string> order;            // The first file, and then the files that override it.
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
  bool with_project = true;         // False for a master before 0.4.0, which knows no projects.
  bool asks_cluster = false;        // True if the caller finds out whether Conversion::cures hold.
  std::string current_folder = {};  // Absolute. Empty: it is `folder`.
  // Returns the merged file, or nothing if Docker's Compose is not installed. Can be null.
  std::function<Result<std::optional<std::string>>(const MergeRequest&)> merge = {};
  // True to read a Compose file as 0.3.0 did: with no other Compose file, and always with `.env`.
  bool alone = false;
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
  // The files and variables that make a difference, but not with ForeignFile::alone.
  std::vector<std::string> further_inputs = {};
};

// The end of `project.file` if the file was converted alone. No name of a file has a slash.
inline constexpr const char* kAloneSuffix = "/alone";

[[nodiscard]] bool is_compose_file(const std::string& name, const std::string& text);
[[nodiscard]] Result<Conversion> convert_file(const ForeignFile& file);
// Returns the Compose file that is meant in `around.current_folder` if the user names none, or an
// empty text if there is none.
[[nodiscard]] Result<std::string> default_compose_file(const ForeignFile& around);

}  // namespace meseta::convert
