// A StackFile is a services file that was read for a real cluster, with the secrets, files and
// templates that it names. It does not depend on any of them, nor on the current folder.
#pragma once

#include <string>
#include <vector>

#include "backends/linux/services/common/stack_sources.hpp"
#include "engine/base/result.hpp"
#include "model/convert/conversion.hpp"
#include "model/reader/services_file.hpp"
#include "services/stack.hpp"

namespace meseta::cli {

struct StackFile {
  services::Stack stack;
  // From these a master makes the same services.
  ServicesFile file;
  SourceTexts sources;  // Without those of listings.
  std::string folder;
  std::vector<std::string> notes;  // Of the conversion, if it is a file of Compose.
};

// Replaces the text of a Compose file by that of a services file. `project` is its namespace if it
// has no name. Empty: that of its folder, so that two projects do not replace each other's `db`.
[[nodiscard]] Result<convert::Conversion> convert_if_compose(ServicesFile& file,
                                                             const std::string& project);

// `file.name` is the path from which the text is read, once.
[[nodiscard]] Result<StackFile> read_stack_file(ServicesFile file, const std::string& project = "");
[[nodiscard]] Result<services::Stack> read_stack(const std::string& path,
                                                 const std::vector<std::string>& overrides);
// What identifies the file from one `meseta up` to the next. Empty for a pipe.
[[nodiscard]] std::string origin_of_stack(const std::string& path);

}  // namespace meseta::cli
