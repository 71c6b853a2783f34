// A file of Compose or Marathon, with what this computer has around it.
#pragma once

#include <string>

#include "model/convert/conversion.hpp"

namespace meseta::cli {

// `result`: the path of the services file. `files` must outlive what is returned.
[[nodiscard]] convert::ForeignFile foreign_file(const std::string& path, std::string text,
                                                const std::string& result, FileReader& files);

}  // namespace meseta::cli
