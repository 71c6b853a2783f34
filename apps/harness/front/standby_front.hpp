// StandbyFront is the HTTP server and the pages of a simulated master that does not lead, if it has
// a port of its own.
#pragma once

#include <functional>
#include <memory>
#include <utility>

#include "backends/linux/daemon/pages/daemon_pages.hpp"
#include "backends/linux/io/net/http_server.hpp"

namespace meseta::harness {

class StandbyFront final : private Observer {
 public:
  // `answered`: whether it has dealt with a request. The others are for the pages of this master.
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

  Master master_{MasterOptions{}};  // No part of the world, as a standby knows nothing.
  DaemonPages pages_;
  HttpServer http_;
};

}  // namespace meseta::harness
