#include "backends/linux/io/net/master_probe.hpp"

#include <algorithm>
#include <utility>

#include "backends/linux/io/net/address.hpp"
#include "backends/linux/io/net/client_connection.hpp"

namespace meseta {

namespace {

constexpr std::size_t kProbeReasonBytesMax = 1'024;

ProbeAnswer probe_answer_in(ClientConnection& connection) {
  const std::string& body = connection.body();
  const std::string reason = body.substr(0, std::min(body.find('\n'), kProbeReasonBytesMax));
  const std::string target = connection.redirection().value_or("");
  const std::string leader = target.substr(0, target.find('/'));
  return {.status = connection.head().status,
          .redirect = is_address(leader) ? leader : "",
          .why = reason.empty() ? connection.status_line() : reason};
}

}  // namespace

void probe_master(boost::asio::io_context& io, const MasterProbe& probe,
                  std::function<void(const ProbeAnswer&)> done) {
  const auto connection =
      probe.connection ? probe.connection : std::make_shared<ClientConnection>(io, probe.caller);
  const auto finish = [connection, keeps = probe.keeps_connection,
                       done = std::move(done)](ProbeAnswer answer) {
    if (keeps && answer.status != 0 && connection->reuse()) {
      connection->socket()->expires_never();
      answer.connection = connection;
    } else {
      connection->socket()->abort();
    }
    done(answer);
  };
  const auto answered = [connection, finish](const Result<void>& head) {
    if (!head) return finish({.why = head.error().message});
    connection->read_body(1, [=](const Result<void>&) { finish(probe_answer_in(*connection)); });
  };
  const auto connected = [=](const Result<void>& ready) {
    if (!ready) return answered(ready);
    connection->socket()->expires_after(probe.timeout);
    const std::string query = probe.query.empty() ? "probe=1" : "probe=1&" + probe.query;
    connection->ask(host_header(probe.address), {.method = "GET", .path = "/peer", .query = query},
                    answered);
  };
  probe.connection ? connected({}) : connection->socket()->connect(probe.address, connected);
}

}  // namespace meseta
