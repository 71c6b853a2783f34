// AgentFiles are the sandboxes of registered agents on the master's port, so that a browser needs
// no other host.
//
//     GET /agents/ID/files/browse  read  download      see pages/sandbox_files.hpp
//
// 1. The master asks only the address that the agent has registered, for only these three pages.
// 2. The agent decides what the reader may see. The master lends the reader none of its own rights:
//    no credential, no certificate that the reader did not need too, and not its loopback address.
// 3. Of the agent's answer only the status and the body are used, and the body is never a document.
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
  // Requests from their start until the client has the answer. Further ones get 503.
  static constexpr std::size_t kReadsMax = 64;
  static constexpr std::size_t kDownloadsMax = 4;

  // `tls`: that of the master, or null. The references must outlive it.
  AgentFiles(Reactor& reactor, const Master& master, DaemonPages& pages,
             const std::shared_ptr<const Tls>& tls);

  // With accounts an agent gets a ticket in place of the reader's credential.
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
  // Each request holds a copy of one of these, so their use counts are the numbers of requests.
  std::shared_ptr<int> reads_ = std::make_shared<int>();
  std::shared_ptr<int> downloads_ = std::make_shared<int>();
};

}  // namespace meseta
