// AgentFiles proxies the sandbox files of registered agents through the master's port, so that a
// browser needs to reach only the master.
//
//     GET /agents/ID/files/browse  read  download      see pages/sandbox_files.hpp
//
// 1. The master contacts only the address that the agent has registered, and only for these pages.
// 2. The agent decides what the reader may see. The master lends the reader none of its own rights:
//    it does not send its own credential, it shows its certificate only if readers must show one
//    too, and it contacts a loopback address only for a reader on its own machine.
// 3. Only the status and the body of the agent's answer are used. The body is never served as a
//    document that a browser would render.
#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "backends/linux/daemon/pages/daemon_pages.hpp"
#include "backends/linux/io/net/http_exchange.hpp"
#include "backends/linux/io/net/tls.hpp"
#include "engine/master/master.hpp"

namespace meseta {

class AgentFiles {
 public:
  // The maximum numbers of concurrent read or browse requests, and of concurrent downloads. A
  // request counts until its client has received the answer. Further requests get status 503.
  static constexpr std::size_t kReadsMax = 64;
  static constexpr std::size_t kDownloadsMax = 4;

  // `tls` is the master's TLS configuration, or null without TLS. `reactor`, `master` and `pages`
  // must outlive this object.
  AgentFiles(Reactor& reactor, const Master& master, DaemonPages& pages,
             const std::shared_ptr<const Tls>& tls);

  // In a cluster with accounts, the master sends the agent a ticket instead of the reader's
  // credential. This function returns the Authorization header for a request to the given agent.
  using Ticket = std::function<std::string(const HttpRequest&, const std::string& agent)>;
  void use_tickets(Ticket ticket) { ticket_ = std::move(ticket); }

  [[nodiscard]] static bool has_route(std::string_view path);
  void handle(const HttpRequest& request, const Subject& reader,
              const std::shared_ptr<HttpExchange>& exchange);

 private:
  void relay(const std::string& address, const HttpRequest& request,
             const std::shared_ptr<HttpExchange>& exchange);

  Reactor& reactor_;
  const Master& master_;
  DaemonPages& pages_;
  std::shared_ptr<const Tls> tls_;
  Ticket ticket_ = [](const HttpRequest& request, const std::string&) {
    return std::string(request.header("Authorization"));
  };
  // Each request in progress holds a copy of one of these two pointers, so their use counts track
  // the number of requests.
  std::shared_ptr<int> reads_ = std::make_shared<int>();
  std::shared_ptr<int> downloads_ = std::make_shared<int>();
};

}  // namespace meseta
