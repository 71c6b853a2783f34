// This file prepares a "foreign file", which is a Compose or Marathon file, for conversion. It
// gives the converter access to this machine's files and environment variables.
#pragma once

#include <string>

#include "model/convert/conversion.hpp"

namespace meseta::cli {

// Reads a file that is named on the command line. Fails if the file is larger than the size limit
// for YAML.
[[nodiscard]] Result<std::string> read_named_file(const std::string& path);

// Returns the converter's input for the file at `path`, whose content is `text`. `result` is the
// path of the services file that the conversion produces.
[[nodiscard]] convert::ForeignFile foreign_file(const std::string& path, std::string text,
                                                const std::string& result);

}  // namespace meseta::cli
