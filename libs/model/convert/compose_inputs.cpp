#include "model/convert/compose_inputs.hpp"

#include <algorithm>
#include <array>
#include <filesystem>

#include "engine/base/try.hpp"
#include "model/convert/service_draft.hpp"

namespace meseta::convert {

namespace {

using Path = std::filesystem::path;

// The default names of Compose files and of override files, each in Compose's order of preference.
constexpr std::array kDefaultNames{"compose.yaml", "compose.yml", "docker-compose.yml",
                                   "docker-compose.yaml"};
constexpr std::array kOverrideNames{"compose.override.yml", "compose.override.yaml",
                                    "docker-compose.override.yml", "docker-compose.override.yaml"};

std::string value_of(const ComposeVariables::Values& values, const std::string& name) {
  return values.contains(name) ? values.at(name) : "";
}

Path start_folder(const ForeignFile& file) {
  return file.current_folder.empty() ? file.folder : file.current_folder;
}

bool is_present(const ForeignFile& file, const Path& path) {
  return file.is_file && file.is_file(path);
}

// Returns the paths that the variable COMPOSE_FILE lists. Relative paths are resolved against
// `folder`.
std::vector<std::string> listed_files(const ComposeVariables::Values& values, const Path& folder) {
  const std::string own = value_of(values, "COMPOSE_PATH_SEPARATOR");
  const std::string separator = own.empty() ? ":" : own;
  const std::string list = value_of(values, "COMPOSE_FILE");
  std::vector<std::string> paths;
  for (std::size_t begin = 0; begin < list.size();) {
    const std::size_t end = std::min(list.find(separator, begin), list.size());
    paths.push_back((folder / list.substr(begin, end - begin)).lexically_normal());
    begin = end + separator.size();
  }
  return paths;
}

// Adds the variables of the `.env` file in `folder` to `values`. Variables that are already in
// `values` keep their values.
Result<void> add_dot_env(const ForeignFile& file, const Path& folder,
                         ComposeVariables::Values& values, ForeignNotes& notes) {
  const auto text = read_if_present(file, folder / ".env");
  TRY(text);
  auto added = ComposeVariables(values, notes).parse(text->value_or(""), folder / ".env");
  TRY(added);
  values.merge(*added);
  return {};
}

// Returns the name of the shell variable that replaces or disables the `.env` file, or an empty
// string if the user has set no such variable.
std::string env_choice_of(const ForeignFile& file) {
  if (!value_of(file.variables, "COMPOSE_ENV_FILES").empty()) return "COMPOSE_ENV_FILES";
  const std::string off = value_of(file.variables, "COMPOSE_DISABLE_ENV_FILE");
  return yaml_bool(off).value_or(off == "1" || off == "t" || off == "T")
             ? "COMPOSE_DISABLE_ENV_FILE"
             : "";
}

// Returns the variables that Compose would have if it were started in `folder`.
Result<ComposeVariables::Values> variables_in(const ForeignFile& file, const Path& folder,
                                              ForeignNotes& notes) {
  ComposeVariables::Values values = file.variables;
  if (env_choice_of(file).empty()) TRY(add_dot_env(file, folder, values, notes));
  std::vector<std::string> paths;
  for (const std::string& name : split_text(',', value_of(file.variables, "COMPOSE_ENV_FILES"))) {
    if (!name.empty()) paths.push_back((start_folder(file) / name).lexically_normal());
  }
  ComposeVariables variables(values, notes);
  if (const auto added = variables.add_files(paths, file.files); !added)
    return refuse("COMPOSE_ENV_FILES: " + added.error().message);
  return variables.values();
}

std::vector<std::string> override_beside(const ForeignFile& file, ForeignNotes& notes) {
  std::vector<std::string> found;
  for (const char* const name : kOverrideNames) {
    const Path path = Path(file.folder) / name;
    if (!is_present(file, path)) continue;
    if (found.empty()) {
      found.push_back(path);
      continue;
    }
    notes.lines.emplace_back(1, std::string(name) + " is ignored, because Compose reads only " +
                                    Path(found.front()).filename().string());
  }
  return found;
}

}  // namespace

bool has_default_name(const std::string& path) {
  return std::ranges::count(kDefaultNames, Path(path).filename().string()) > 0;
}

Result<std::optional<std::string>> read_if_present(const ForeignFile& file,
                                                   const std::string& path) {
  auto text = file.files.read(path);
  if (!text && !is_present(file, path)) return std::nullopt;
  TRY(text);
  return *std::move(text);
}

Result<ComposeInputs> inputs_of(const ForeignFile& file, ForeignNotes& notes) {
  const std::string own = (Path(file.folder) / Path(file.name).filename()).lexically_normal();
  const auto begins_with_own = [&](const std::vector<std::string>& paths) {
    return !paths.empty() && paths.front() == own;
  };
  const Path start = start_folder(file);
  // If the current folder is not the folder of the Compose file, the current folder's `.env` is
  // used only if COMPOSE_FILE then lists this Compose file first.
  if (start != file.folder && env_choice_of(file).empty()) {
    ForeignNotes unused;
    auto values = variables_in(file, start, unused).value_or(file.variables);
    const std::vector<std::string> paths = listed_files(values, start);
    if (begins_with_own(paths)) {
      const bool has_more = values != file.variables;
      TRY(add_dot_env(file, file.folder, values, notes));
      return ComposeInputs{std::move(values),
                           {paths.begin() + 1, paths.end()},
                           has_more ? (start / ".env").string() : ""};
    }
  }
  auto values = variables_in(file, file.folder, notes);
  TRY(values);
  ComposeInputs inputs{.variables = *std::move(values), .env_choice = env_choice_of(file)};
  const bool is_of_dot_env = inputs.env_choice.empty() && !file.variables.contains("COMPOSE_FILE");
  const std::vector<std::string> paths =
      listed_files(inputs.variables, is_of_dot_env ? Path(file.folder) : start);
  if (begins_with_own(paths)) {
    inputs.overrides.assign(paths.begin() + 1, paths.end());
    return inputs;
  }
  if (!paths.empty() && file.name != "-")
    notes.lines.emplace_back(
        1, "COMPOSE_FILE is ignored, because its first entry is a different file");
  if (has_default_name(file.name)) inputs.overrides = override_beside(file, notes);
  return inputs;
}

Result<ComposeInputs> single_file_inputs(const ForeignFile& file, ForeignNotes& notes) {
  ComposeInputs inputs{.variables = file.variables};
  if (file.files.read(Path(file.folder) / ".env"))
    TRY(add_dot_env(file, file.folder, inputs.variables, notes));
  return inputs;
}

Result<std::string> default_compose_file(const ForeignFile& around) {
  ForeignNotes unused;
  const Path folder = start_folder(around);
  const auto values = variables_in(around, folder, unused);
  TRY(values);
  if (const auto paths = listed_files(*values, folder); !paths.empty())
    return Path(paths.front()).lexically_proximate(folder).string();
  for (const char* const name : kDefaultNames) {
    if (is_present(around, folder / name)) return name;
  }
  return "";
}

}  // namespace meseta::convert
