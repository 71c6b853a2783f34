// A socket file is the file of a Unix domain socket, at which a server listens. Access is
// controlled by the file's owner and mode.
//
//     no file                     is created with mode 0600: only its owner may connect
//     a socket without a server   is replaced: its process was killed
//     a socket with a server      is an error
//     any other file              is an error, and is never removed
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "engine/base/result.hpp"

namespace meseta {

inline constexpr std::size_t kSocketPathMax = 107;  // Bytes; sun_path of unix(7).

// Whether the path is absolute and not too long.
[[nodiscard]] bool is_socket_path(std::string_view path);

// Returns a descriptor that listens at `path`. Waits up to two seconds for a server that is ending.
[[nodiscard]] Result<int> listen_at(const std::string& path);

// Removes the socket file if no server listens there.
void remove_dead_socket(const std::string& path);

}  // namespace meseta
