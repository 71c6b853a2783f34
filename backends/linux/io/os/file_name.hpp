// encoded_file_name() turns any name that a client has chosen, however long, into a valid file
// name.
#pragma once

#include <string>
#include <string_view>

namespace meseta {

// Returns `name` percent-encoded. If the result is too long for a file name, its end is replaced by
// a digest of `name`.
[[nodiscard]] std::string encoded_file_name(std::string_view name);

}  // namespace meseta
