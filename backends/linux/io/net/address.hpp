// An address is where a daemon can be reached.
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

// Whether `text` is HOST:PORT and may be part of a URL.
[[nodiscard]] bool is_address(std::string_view text);

// The path of `unix://PATH`; empty for any other text.
[[nodiscard]] std::string socket_path(std::string_view address);

// The value of the Host header in requests to that address.
[[nodiscard]] std::string host_header(const std::string& address);

// `A:5050,unix:///B`: from one to kAddressesMax addresses.
[[nodiscard]] Result<std::vector<std::string>> parse_addresses(std::string_view text);

}  // namespace meseta
