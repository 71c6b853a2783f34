// These functions read the extended attributes (xattr(7)) of a file, as a map from name to value.
#pragma once

#include <map>
#include <optional>
#include <string>

namespace meseta {

// Returns the extended attributes of an open file. On failure, returns nothing and sets errno.
[[nodiscard]] std::optional<std::map<std::string, std::string>> attributes_of(int file);
// Returns the extended attributes of the entry `name` in `folder` without opening it, as is needed
// for a symbolic link or a pipe. Changes the working directory to `folder`.
[[nodiscard]] std::optional<std::map<std::string, std::string>> attributes_of(int folder,
                                                                              const char* name);

}  // namespace meseta
