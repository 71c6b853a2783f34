#include "model/convert/compose_file.hpp"

#include <filesystem>

#include "engine/base/try.hpp"
#include "model/convert/compose_outline.hpp"
#include "model/convert/compose_project.hpp"
#include "model/convert/compose_variables.hpp"

namespace meseta::convert {

Result<StackDraft> convert_compose(YamlNode& root, const ForeignFile& file, ForeignNotes& notes) {
  const std::filesystem::path folder = file.folder;
  ComposeVariables variables(file.variables, notes);
  const auto defaults =
      variables.parse(file.files.read(folder / ".env").value_or(""), folder / ".env");
  TRY(defaults);
  variables.add(*defaults);
  const ForeignValue whole(root, notes);
  const std::string given_name = variables.find("COMPOSE_PROJECT_NAME").value_or("");
  const std::string outline = outline_of(root);
  const std::string unnamed =
      file.default_space.empty() ? folder.filename().string() : file.default_space;
  variables.add(
      {{"COMPOSE_PROJECT_NAME", file.space == unnamed ? unnamed : whole["name"].text(unnamed)}});
  TRY(variables.interpolate(root, {.file = file.name}));
  if (whole["include"].given())
    whole["include"].obstruct("convert the output of `docker compose config`");
  for (const char* const ending : {".override.yaml", ".override.yml"}) {
    const std::string other = std::filesystem::path(file.name).stem().string() + ending;
    if (file.files.read(folder / other))
      whole["version"].obstruct(other +
                                " is left out: convert the output of `docker compose config`");
  }
  return convert_compose_project(whole, file, variables, {given_name, outline});
}

}  // namespace meseta::convert
