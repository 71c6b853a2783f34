#include "backends/linux/io/net/async_request.hpp"

#include <cstdint>
#include <memory>
#include <utility>

#include "backends/linux/io/net/address.hpp"
#include "backends/linux/io/net/client_connection.hpp"

namespace meseta {

namespace {

void async_send(Reactor& reactor, const AsyncGet& request, HttpRequest message,
                std::function<void(ErrorOr<HttpResponse>)> done) {
  message.path = request.target;
  message.headers.emplace_back("Connection", "close");
  const auto connection = std::make_shared<ClientConnection>(
      reactor.io(), request.caller, AnswerLimits{.body_bytes_max = request.body_bytes_max});
  // The handlers below are copied, so they share one `done` instead of copying it. The caller may
  // rely on the reference counts of the objects that `done` holds.
  const auto pending = std::make_shared<decltype(done)>(std::move(done));
  const auto finish = [connection, pending](const Result<void>& read) {
    connection->socket()->abort();
    if (!read)
      return (*pending)(refuse_as(connection->socket()->error_kind(), read.error().message));
    (*pending)(
        HttpResponse{.status = connection->head().status, .body = std::move(connection->body())});
  };
  const auto answered = [connection, finish](const Result<void>& head) {
    if (!head) return finish(head);
    connection->read_body(SIZE_MAX, finish);
  };
  connection->socket()->connect(request.address, [=](const Result<void>& ready) {
    if (!ready) return finish(ready);
    connection->socket()->expires_after(request.timeout);
    connection->ask(host_header(request.address), message, answered);
  });
}

}  // namespace

void async_get(Reactor& reactor, const AsyncGet& request,
               std::function<void(ErrorOr<HttpResponse>)> done) {
  async_send(reactor, request, {.method = "GET"}, std::move(done));
}

void async_post(Reactor& reactor, const AsyncGet& request, HttpHeaders headers, std::string body,
                std::function<void(ErrorOr<HttpResponse>)> done) {
  async_send(reactor, request,
             {.method = "POST", .headers = std::move(headers), .body = std::move(body)},
             std::move(done));
}

}  // namespace meseta
