// A ComposeFile is a project as Compose reads it: its files are merged, and its variables have
// their values.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "model/convert/compose_project.hpp"
#include "text/foreign_yaml.hpp"

namespace meseta::convert {

// The names of the files, by the number of lines that come before each of them in the notes.
using LineOwners = std::map<std::uint32_t, std::string>;

struct ComposeFile {
  YamlNode root;
  ComposeVariables variables;
  ComposeIdentity identity;
  LineOwners owners;
  std::string texts;                        // The texts of all files of the project.
  std::vector<std::string> further_inputs;  // As in Conversion.
};

// `yaml` is the parsed text of `file`.
[[nodiscard]] Result<ComposeFile> read_compose(ForeignYaml yaml, const ForeignFile& file,
                                               ForeignNotes& notes);

}  // namespace meseta::convert
