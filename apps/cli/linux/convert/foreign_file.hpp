// A file of Compose or Marathon, with what this computer has around it.
#pragma once

#include <string>

#include "model/convert/conversion.hpp"

namespace meseta::cli {

// Reads a file that the command line names. One that is larger than any YAML may be is refused.
[[nodiscard]] Result<std::string> read_named_file(const std::string& path);

// `result` is the path of the services file.
[[nodiscard]] convert::ForeignFile foreign_file(const std::string& path, std::string text,
                                                const std::string& result);

}  // namespace meseta::cli
