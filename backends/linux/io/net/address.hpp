// An address says where a daemon can be reached. It has one of two forms:
//
//     HOST:PORT                      over TCP
//     unix:///run/meseta/socket      a socket file, for programs on the same computer
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.hpp"

namespace meseta {

inline constexpr std::size_t kAddressesMax = 16;

// Returns true if `text` has the form HOST:PORT and is safe to use in a URL.
[[nodiscard]] bool is_address(std::string_view text);

// Returns PATH if `address` is `unix://PATH` with a valid socket path, and an empty string
// otherwise.
[[nodiscard]] std::string socket_path(std::string_view address);

// Returns the value of the Host header for requests to `address`.
[[nodiscard]] std::string host_header(const std::string& address);

// Parses a comma-separated list of 1 to kAddressesMax addresses, such as `A:5050,unix:///B`.
[[nodiscard]] Result<std::vector<std::string>> parse_addresses(std::string_view text);

}  // namespace meseta
