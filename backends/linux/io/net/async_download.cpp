#include "backends/linux/io/net/async_download.hpp"

#include <utility>

#include "backends/linux/io/net/address.hpp"
#include "backends/linux/io/net/client_connection.hpp"

namespace meseta {

AsyncDownload::AsyncDownload(Reactor& reactor, const Caller& caller, Duration silence_max)
    : reactor_(reactor),
      silence_max_(silence_max),
      connection_(std::make_shared<ClientConnection>(reactor.io(), caller)) {}

AsyncDownload::~AsyncDownload() {
  *alive_ = false;
  connection_->socket()->abort();
}

void AsyncDownload::begin(const std::string& address, const std::string& target,
                          std::function<void(Result<unsigned>)> answered) {
  const auto finish = [connection = connection_, wanted = alive_,
                       answered = std::move(answered)](const Result<void>& head) {
    if (!*wanted) return;
    connection->socket()->expires_never();
    answered(head.transform([&] { return connection->status(); }));
  };
  const HttpRequest request{.method = "GET", .path = target, .headers = {{"Connection", "close"}}};
  connection_->socket()->expires_after(silence_max_);
  connection_->socket()->connect(address, [this, connection = connection_, wanted = alive_, address,
                                           request, finish](const Result<void>& ready) {
    if (!*wanted) return connection->socket()->abort();
    if (!ready) return finish(ready);
    connection->socket()->expires_after(silence_max_);
    connection->ask(host_header(address), request, finish);
  });
}

void AsyncDownload::read(std::function<void(Result<std::string>)> done) {
  auto finish = [connection = connection_, wanted = alive_,
                 done = std::move(done)](const Result<void>& got) {
    if (!*wanted) return;
    connection->socket()->expires_never();
    done(got.transform([&] { return std::exchange(connection->body(), {}); }));
  };
  if (is_complete()) return reactor_.post([finish] { finish({}); });
  connection_->socket()->expires_after(silence_max_);
  connection_->read_body(1, std::move(finish));
}

bool AsyncDownload::is_complete() const { return connection_->is_complete(); }

}  // namespace meseta
