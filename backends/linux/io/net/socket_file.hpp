// A socket file is the file of a Unix domain socket on which a server listens. Its owner and mode
// control who may connect. What listen_at() does depends on what it finds at the path:
//
//     no file                     It creates the socket with mode 0600, for its owner only.
//     a socket without a server   It replaces the socket, whose process must have been killed.
//     a socket with a server      It returns an error.
//     any other file              It returns an error, and never removes the file.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "engine/base/result.hpp"

namespace meseta {

// The maximum length of a socket path in bytes (see sun_path in unix(7)).
inline constexpr std::size_t kSocketPathMax = 107;

// Returns true if `path` is absolute and short enough for a Unix domain socket.
[[nodiscard]] bool is_socket_path(std::string_view path);

// Returns a descriptor that listens at `path`. If another server still listens there, waits up to
// two seconds for it to exit.
[[nodiscard]] Result<int> listen_at(const std::string& path);

// Removes the socket file if no server listens there.
void remove_dead_socket(const std::string& path);

}  // namespace meseta
