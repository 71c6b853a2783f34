#include "backends/linux/io/net/socket_file.hpp"

#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#include <cerrno>
#include <chrono>
#include <cstring>
#include <thread>

namespace meseta {

namespace {

static_assert(sizeof(sockaddr_un::sun_path) == kSocketPathMax + 1);

constexpr std::chrono::milliseconds kBindRetryPause(10);
constexpr int kBindRetries = 200;

bool is_socket(const std::string& path) {
  struct stat status {};
  return lstat(path.c_str(), &status) == 0 && S_ISSOCK(status.st_mode);
}

// Calls bind() or connect() with the path as the address.
int with_path(int (*call)(int, const sockaddr*, socklen_t), int socket, const std::string& path) {
  sockaddr_un address{};
  address.sun_family = AF_UNIX;
  path.copy(address.sun_path, kSocketPathMax);
  return call(socket, reinterpret_cast<const sockaddr*>(&address), sizeof address);
}

int new_socket() { return socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0); }

int bind_with_retries(int socket, const std::string& path) {
  for (int pauses = kBindRetries;; --pauses) {
    remove_dead_socket(path);
    const int bound = with_path(bind, socket, path);
    // Retry for a while, because a killed process may have left a child that holds the socket until
    // it calls exec.
    if (bound == 0 || errno != EADDRINUSE || !is_socket(path) || pauses == 0) return bound;
    std::this_thread::sleep_for(kBindRetryPause);
  }
}

std::string bind_error(const std::string& path) {
  if (errno != EADDRINUSE) return strerror(errno);
  return is_socket(path) ? "another process is listening on this socket"
                         : "the file exists and is not a socket";
}

}  // namespace

bool is_socket_path(std::string_view path) {
  return path.starts_with('/') && path.size() <= kSocketPathMax &&
         path.find('\0') == std::string_view::npos;
}

Result<int> listen_at(const std::string& path) {
  const int socket = new_socket();
  // Set the mode before bind(), because the new file inherits the mode of the socket.
  if (socket >= 0 && fchmod(socket, S_IRUSR | S_IWUSR) == 0 &&
      bind_with_retries(socket, path) == 0 && listen(socket, SOMAXCONN) == 0) {
    return socket;
  }
  const std::string why = bind_error(path);
  close(socket);
  return refuse(path + ": " + why);
}

void remove_dead_socket(const std::string& path) {
  if (!is_socket(path)) return;
  const int socket = new_socket();
  const bool dead = with_path(connect, socket, path) != 0 && errno == ECONNREFUSED;
  close(socket);
  if (dead) ::unlink(path.c_str());
}

}  // namespace meseta
