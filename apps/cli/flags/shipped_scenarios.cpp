#include "cli/flags/shipped_scenarios.hpp"

#include <algorithm>
#include <filesystem>
#include <system_error>
#include <vector>

#include "cli/flags/help_text.hpp"

namespace meseta::cli {

// Returns the folder of the installed scenarios, relative to the program's folder.
// tools/cmake/MesetaBuildInfo.cmake generates the definition.
const char* installed_scenarios();

namespace {

// Returns the folder of the shipped scenarios. Returns an empty path if there is none, for example
// because only the executable was copied.
std::filesystem::path shipped_folder() {
  std::error_code error;
  const auto program = std::filesystem::read_symlink("/proc/self/exe", error).parent_path();
  if (error) return {};
  // `shipped_scenarios` is a symbolic link that the build creates in the build tree.
  for (const char* relative : {"shipped_scenarios", installed_scenarios()}) {
    auto folder = std::filesystem::canonical(program / relative, error);
    if (!error) return folder;
  }
  return {};
}

std::vector<std::string> shipped_names(const std::filesystem::path& folder) {
  std::vector<std::string> names;
  if (folder.empty()) return names;
  for (const std::string below : {"", "examples/"}) {
    const auto first = static_cast<std::ptrdiff_t>(names.size());
    std::error_code error;
    for (std::filesystem::directory_iterator file(folder / below, error), end;
         !error && file != end; file.increment(error)) {
      if (file->path().extension() != ".yaml") continue;
      names.push_back(below + file->path().stem().string());
    }
    std::sort(names.begin() + first, names.end());
  }
  return names;
}

// Returns true if the text could be the name of a shipped scenario. For any other text, such as a
// path that does not exist, the scenario reader gives a better error message.
bool looks_like_scenario_name(const std::string& text) {
  constexpr std::size_t kLengthMax = 64;
  return !text.empty() && text.size() <= kLengthMax &&
         text.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-_") == std::string::npos;
}

}  // namespace

Result<std::string> find_scenario(const std::string& argument) {
  // A folder is not accepted as the file, because the results folder often has the same name as its
  // scenario.
  std::error_code error;
  if (std::filesystem::exists(std::filesystem::symlink_status(argument, error)) &&
      !std::filesystem::is_directory(argument, error)) {
    return argument;
  }
  // The argument is appended to the folder's path only if it is in the list of shipped names.
  const std::filesystem::path folder = shipped_folder();
  const std::vector<std::string> names = shipped_names(folder);
  if (std::find(names.begin(), names.end(), argument) != names.end()) {
    return (folder / (argument + ".yaml")).string();
  }
  if (names.empty() || !looks_like_scenario_name(argument)) return argument;

  std::string list;
  for (const std::string& name : names) list += (list.empty() ? "" : ", ") + name;
  list = wrapped(list, {.column = 2});
  list.pop_back();
  return refuse("scenario '" + argument + "': no such file; expected a file, or one of the " +
                "scenarios in " + folder.string() + ":\n" + list);
}

}  // namespace meseta::cli
