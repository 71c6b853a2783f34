// encoded_file_name() makes a file's name of any name that a client chose, however long it is.
#pragma once

#include <string>
#include <string_view>

namespace meseta {

// The percent-encoded name. If that is too long for a file, the digest of the name replaces its
// end.
[[nodiscard]] std::string encoded_file_name(std::string_view name);

}  // namespace meseta
