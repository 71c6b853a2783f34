// StandbyFront is the HTTP server and the pages of a simulated standby master that has its own
// port.
#pragma once

#include <functional>
#include <memory>
#include <utility>

#include "backends/linux/daemon/pages/daemon_pages.hpp"
#include "backends/linux/io/net/http_server.hpp"

namespace meseta::harness {

class StandbyFront final : private Observer {
 public:
  // A callback that sees each request first, and returns true if it has handled the request. All
  // other requests go to this master's pages.
  using Answered = std::function<bool(const HttpRequest&, const std::shared_ptr<HttpExchange>&)>;

  StandbyFront(Reactor& reactor, EventLog& log, DaemonInfo info, Answered answered,
               HttpServer::Admit admit)
      : pages_(reactor, log, master_),
        http_(
            reactor,
            [this, answered = std::move(answered)](const HttpRequest& request,
                                                   const std::shared_ptr<HttpExchange>& exchange) {
              if (!answered(request, exchange)) pages_.show(request, subject_of(request), exchange);
            },
            {}, std::move(admit)) {
    pages_.set_info(std::move(info));
    static_cast<void>(pages_.add_master(*this));
  }

  [[nodiscard]] HttpServer& server() { return http_; }

 private:
  void handled(const Handled& /*what*/, std::span<const Want> /*wants*/) override {}

  // An empty master that is not part of the world, because a standby has no cluster state.
  Master master_{MasterOptions{}};
  DaemonPages pages_;
  HttpServer http_;
};

}  // namespace meseta::harness
