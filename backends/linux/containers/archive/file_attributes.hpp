// File attributes are the extended attributes (xattr(7)) of a file, by name.
#pragma once

#include <map>
#include <optional>
#include <string>

namespace meseta {

// Of an open file. None: see errno.
[[nodiscard]] std::optional<std::map<std::string, std::string>> attributes_of(int file);
// Of what must not be opened: a link or a pipe. It changes the working directory.
[[nodiscard]] std::optional<std::map<std::string, std::string>> attributes_of(int folder,
                                                                              const char* name);

}  // namespace meseta
