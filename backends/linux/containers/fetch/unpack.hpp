// Unpacks an archive into the working folder.
//
// All files stay below that folder: one with `..` or an absolute path, or behind a link, ends the
// unpacking with an error. Links may point anywhere, as links of a task may.
#pragma once

#include <cstdint>
#include <string>

#include "engine/base/result.hpp"

namespace meseta {

// `archive`: a descriptor of the file. The end of `name` tells its format: .tar, .tar.gz, .tgz,
// .tar.bz2, .tbz2, .tar.xz, .txz, .zip, or .gz for a single file. Other files are left as they are.
Result<void> unpack(int archive, const std::string& name, std::int64_t bytes_max);

}  // namespace meseta
