// A Conversion is the result of converting a Compose or Marathon file: a services file, with notes
// on everything that was left out or behaves differently. docs/services/compose.md has the rules.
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
  Placeholders,  // The path is a folder that contains only placeholder files, such as `.gitkeep`.
};

// The files that Docker Compose is asked to merge. They refer only to each other, and their
// variables have already been replaced.
struct MergeRequest {
  std::map<std::string, std::string> texts;  // The text of each file, keyed by the file's name.
  // The names of the main file and then of the files that override it.
  std::vector<std::string> order;
};

struct ForeignFile {
  std::string name;
  std::string text;
  // Reads the other files of the project, such as `.env` and the files in `env_file`.
  FileReader& files;
  // The absolute path of the folder that the relative paths in this file are relative to.
  std::string folder;
  // The absolute path of the folder that the relative paths in the resulting services file are
  // relative to.
  std::string result_folder;
  // The namespace that the user chose. If it is empty, the namespace is named after the Compose
  // project or the Marathon group.
  std::string namespace_name;
  std::map<std::string, std::string> variables;  // The environment variables of the user's shell.
  // True if the services of a Compose file are put into the private network.
  bool private_network = true;
  // The namespace for a Compose project that has no name. If it is empty, the folder's name is
  // used.
  std::string default_namespace;
  // Returns what kind of content there is at an absolute path.
  std::function<PathContent(const std::string& path)> content_of;
  // Returns true if the absolute path exists and is not a folder. This function can be null.
  std::function<bool(const std::string& path)> is_file = {};
  // True if the master supports projects. False for a master older than 0.4.0.
  bool with_project = true;
  // True if the caller will ask the cluster whether the conditions in Conversion::exemptions are
  // met.
  bool asks_cluster = false;
  // The absolute path of the user's current folder. If it is empty, `folder` is used.
  std::string current_folder = {};
  // Runs Docker Compose and returns the text of the merged file, or nullopt if Docker Compose is
  // not installed. This function can be null.
  std::function<Result<std::optional<std::string>>(const MergeRequest&)> merge = {};
  // True to read a Compose file as Meseta 0.3.0 did: other Compose files, such as overrides, are
  // ignored, and the `.env` beside the file is always used.
  bool single_file = false;
};

struct Conversion {
  std::string text;
  // The notes for the user, in the form `FILE:LINE: key: what`. Warnings come first, and begin with
  // `warning: `.
  std::vector<std::string> notes;
  // The problems that keep the result from working, in the form `FILE:LINE: key: what`.
  std::vector<std::string> problems;
  // A condition that cancels an obstacle: in the cluster, `service` already has a volume at the
  // path `target` of its container. `exemptions` is keyed by the text of the obstacle.
  struct Exemption {
    std::string service;
    std::string target;
  };
  std::multimap<std::string, Exemption> exemptions = {};
  // The files and variables that affect the result, but that a conversion with
  // ForeignFile::single_file ignores.
  std::vector<std::string> extra_inputs = {};
};

// The suffix that `project.file` gets if the file was converted with ForeignFile::single_file. It
// cannot be confused with a file name, because file names contain no slash.
inline constexpr const char* kSingleFileSuffix = "/alone";

[[nodiscard]] bool is_compose_file(const std::string& name, const std::string& text);
[[nodiscard]] Result<Conversion> convert_file(const ForeignFile& file);
// Returns the path of the Compose file to use in `around.current_folder` when the user specifies no
// file. Returns an empty string if there is no such file.
[[nodiscard]] Result<std::string> default_compose_file(const ForeignFile& around);

}  // namespace meseta::convert
