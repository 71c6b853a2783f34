#include "model/convert/compose_file.hpp"

#include <algorithm>
#include <cctype>
#include <filesystem>

#include "engine/base/try.hpp"
#include "model/convert/compose_documents.hpp"
#include "model/convert/compose_inputs.hpp"
#include "model/convert/compose_merge.hpp"

namespace meseta::convert {

namespace {

constexpr const char* kProjectVariable = "COMPOSE_PROJECT_NAME";

// Normalizes a project name as Compose does for COMPOSE_PROJECT_NAME. For example, `My.Shop`
// becomes `myshop`.
std::string normalize_project_name(const std::string& name) {
  std::string kept;
  for (const unsigned char c : name) {
    if (std::isalnum(c) != 0 || (!kept.empty() && (c == '_' || c == '-')))
      kept += static_cast<char>(std::tolower(c));
  }
  return kept.empty() ? name : kept;
}

std::string name_without_key(const ForeignFile& file) {
  return file.default_namespace.empty() ? std::filesystem::path(file.folder).filename().string()
                                        : file.default_namespace;
}

// Returns the value that COMPOSE_PROJECT_NAME gets when the user has not set that variable. The
// value comes from the last `name` key in the files, or else from the default namespace or the
// folder.
Result<std::string> name_in_files(const ComposeDocuments& documents, const ForeignFile& file,
                                  const ComposeVariables& variables) {
  std::string name = name_without_key(file);
  if (file.namespace_name == name) return name;
  for (const ComposeDocument& document : documents.all()) {
    const YamlNode* const given = document.root.find("name");
    if (given == nullptr) continue;
    // Discard the notes about this value. They are made again later, when the variables of the
    // whole document are replaced.
    ForeignNotes unused;
    ComposeVariables own(variables.values(), unused);
    own.add({{kProjectVariable, name}});
    YamlNode value = *given;
    TRY(own.interpolate(value, {.file = document.name}, document.lines_before));
    if (!value.text.empty()) name = value.text;
  }
  return normalize_project_name(name);
}

// Returns the value that Meseta 0.3.0 gave to COMPOSE_PROJECT_NAME.
std::string legacy_project_name(const YamlNode& root, const ForeignFile& file,
                                const ComposeVariables& variables) {
  const std::string unnamed = name_without_key(file);
  const YamlNode* const name = root.find("name");
  const bool is_named = name != nullptr && !name->text.empty() && file.namespace_name != unnamed;
  return variables.find(kProjectVariable).value_or(is_named ? name->text : unnamed);
}

// Records an obstacle if a file that is read with ForeignFile::single_file has `include` or an
// override file. Meseta 0.3.0 refused such projects, so no existing deployment depends on reading
// them alone.
void check_single_file(const ForeignValue& root, const ForeignFile& file) {
  const std::filesystem::path stem = file.folder / std::filesystem::path(file.name).stem();
  const auto exists = [&](const char* ending) {
    return file.is_file && file.is_file(stem.string() + ending);
  };
  if (root["include"].given() || exists(".override.yaml") || exists(".override.yml"))
    root.add_problem(
        "the file cannot be deployed on its own, because it uses `include` or has an override "
        "file");
}

void remove_key(YamlNode& map, const char* key) {
  std::erase_if(map.entries, [&](const YamlEntry& entry) { return entry.key == key; });
}

Result<YamlNode> whole_project(const ComposeDocuments& documents, const ForeignFile& file,
                               ForeignNotes& notes) {
  YamlNode root = without_merging(documents);
  if (file.single_file) check_single_file({root, notes}, file);
  // The notes point to nodes of a tree that is about to change, so forget these pointers.
  notes.read.clear();
  notes.indexes.clear();
  if (!file.single_file) remove_key(root, "include");
  if (!documents.needs_merging()) return root;
  auto merged = merged_by_compose(documents, file);
  TRY(merged);
  if (std::optional<YamlNode>& project = *merged) {
    // Docker Compose writes a `name` even if no file has that key. Keep only a `name` that the
    // files specify, because a project without a `name` is named after its folder.
    remove_key(*project, "name");
    for (const YamlEntry& entry : root.entries) {
      if (entry.key == "name") project->entries.push_back(entry);
    }
    return *std::move(project);
  }
  const std::string what =
      documents.all().size() > 1 ? "merge " + documents.all()[1].name : "apply `extends`";
  notes.problems.emplace_back(
      1, "Docker Compose is needed to " + what +
             "; install `docker compose`, or `docker-compose` version 2 or later");
  if (YamlNode* const services = root.find("services")) {
    for (YamlEntry& service : services->entries) remove_key(service.value, "extends");
  }
  return root;
}

bool has_extending_service(const YamlNode& root) {
  const YamlNode* const services = root.find("services");
  return services != nullptr && std::ranges::any_of(services->entries, [](const YamlEntry& one) {
           return one.value.find("extends") != nullptr;
         });
}

// Returns the override files and the choice of env files that are ignored when `file` is read with
// ForeignFile::single_file.
std::vector<std::string> extra_inputs_of(const ForeignFile& file) {
  ForeignNotes unused;
  const auto inputs = inputs_of(file, unused);
  if (!inputs) return {"COMPOSE_ENV_FILES"};
  std::vector<std::string> names;
  for (const std::string& path : inputs->overrides)
    names.push_back(std::filesystem::path(path).lexically_proximate(file.folder));
  if (!inputs->env_choice.empty()) names.push_back(inputs->env_choice);
  return names;
}

}  // namespace

Result<ComposeFile> read_compose(ForeignYaml yaml, const ForeignFile& file, ForeignNotes& notes) {
  auto inputs = file.single_file ? single_file_inputs(file, notes) : inputs_of(file, notes);
  TRY(inputs);
  ComposeFile read{.variables = {std::move(inputs->variables), notes},
                   .extra_inputs = extra_inputs_of(file)};
  read.variables.set_shell(file.variables);
  read.identity.given_name = read.variables.find(kProjectVariable).value_or("");
  read.identity.legacy_name = legacy_project_name(yaml.root, file, read.variables);
  ComposeDocuments documents(file);
  documents.add_first(std::move(yaml));
  for (const std::string& path : inputs->overrides) TRY(documents.add_override(path));
  const auto name = name_in_files(documents, file, read.variables);
  TRY(name);
  const std::string value = read.identity.given_name.empty() ? *name : read.identity.given_name;
  read.variables.set(kProjectVariable, file.single_file ? read.identity.legacy_name : value);
  if (value != read.identity.legacy_name && file.text.find(kProjectVariable) != std::string::npos)
    read.extra_inputs.push_back(std::string(kProjectVariable) + "=" + value);
  TRY(documents.interpolate_all(read.variables));
  if (read.extra_inputs.empty() &&
      (documents.needs_merging() || has_extending_service(documents.all().front().root)))
    read.extra_inputs.emplace_back("`include` and `extends`");
  auto root = whole_project(documents, file, notes);
  TRY(root);
  read.root = *std::move(root);
  read.identity.outline = documents.outline();
  read.texts = documents.texts();
  for (const ComposeDocument& one : documents.all()) read.owners[one.lines_before] = one.name;
  return read;
}

}  // namespace meseta::convert
