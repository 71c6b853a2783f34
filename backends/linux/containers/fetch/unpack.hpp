// unpack() extracts an archive into the working folder.
//
// All files stay below the working folder. Unpacking fails at an entry whose path is absolute,
// contains `..`, or passes through a symbolic link. The links themselves may point anywhere, just
// like links that a task creates.
#pragma once

#include <cstdint>
#include <string>

#include "engine/base/result.hpp"

namespace meseta {

// Unpacks the open file `archive`. The suffix of `name` determines the format: .tar, .tar.gz, .tgz,
// .tar.bz2, .tbz2, .tar.xz, .txz, .zip, or .gz for a single file. Does nothing for any other
// suffix.
Result<void> unpack(int archive, const std::string& name, std::int64_t bytes_max);

}  // namespace meseta
