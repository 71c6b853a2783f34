// A ComposeFile is a Compose project after its files have been merged and its variables have been
// replaced, as Docker Compose would see it.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "model/convert/compose_project.hpp"
#include "text/foreign_yaml.hpp"

namespace meseta::convert {

// The lines of all files of a project are numbered consecutively. This map has the name of each
// file, keyed by the number of lines that come before that file.
using LineOwners = std::map<std::uint32_t, std::string>;

struct ComposeFile {
  YamlNode root;
  ComposeVariables variables;
  ComposeIdentity identity;
  LineOwners owners;
  std::string texts;  // The texts of all files of the project.
  // The files and variables that affect the project but are ignored with ForeignFile::single_file.
  // See Conversion::extra_inputs.
  std::vector<std::string> extra_inputs;
};

// Reads the whole Compose project whose main file is `file`. `yaml` is the parsed text of `file`.
[[nodiscard]] Result<ComposeFile> read_compose(ForeignYaml yaml, const ForeignFile& file,
                                               ForeignNotes& notes);

}  // namespace meseta::convert
