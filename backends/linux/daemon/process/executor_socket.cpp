#include "backends/linux/daemon/process/executor_socket.hpp"

#include <fcntl.h>
#include <sys/stat.h>

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <system_error>

#include "backends/linux/io/net/socket_file.hpp"
#include "backends/linux/io/net/tls.hpp"

namespace meseta {

Result<void> set_executor_socket(DaemonOptions& options) {
  if (!options.executor_socket) return {};
  if (const auto& tls = options.security.caller.tls; tls && tls->options().require_client) {
    return refuse(
        "--http-executor-domain-sockets: the socket has no TLS, so it cannot enforce "
        "--ssl-require-client-cert; leave out one of the two flags");
  }
  if (options.socket_file.empty()) {
    std::error_code error;
    const std::string path = std::filesystem::absolute(options.work, error) / "agent.sock";
    if (!is_socket_path(path)) {
      return refuse("--http-executor-domain-sockets: the path " + path + " is longer than " +
                    std::to_string(kSocketPathMax) +
                    " bytes; choose a shorter one with --domain-socket-location");
    }
    options.socket_file = path;
  }
  options.sandboxes.executor_socket = options.socket_file;
  return {};
}

Result<void> open_socket_to_all_users(const std::string& path) {
  if (fchmodat(AT_FDCWD, path.c_str(), 0666, AT_SYMLINK_NOFOLLOW) == 0) return {};
  return refuse("cannot make the socket " + path + " accessible to all users: " + strerror(errno));
}

std::optional<HttpResponse> restrict_to_executors(const accounts::Route& route, HttpRequest& head) {
  head.local = false;
  if (route.handler == accounts::Handler::Executors) return std::nullopt;
  return refused(403, "This socket serves only /api/v1/executor; use the agent's port");
}

}  // namespace meseta
