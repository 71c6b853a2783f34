// A route is the path of a request in the one spelling that endpoints know.
#pragma once

#include <string>
#include <string_view>

namespace meseta {

// `/master/X` and `/slave(N)/X` mean `/X`. Slashes at the end are ignored.
[[nodiscard]] std::string_view route_of(std::string_view path);

// Clients may encode any character, as in `/slave%281%29`. Those that no route has stay encoded, so
// the path keeps its segments and is safe in a header.
[[nodiscard]] std::string plain_path(std::string_view path);

}  // namespace meseta
