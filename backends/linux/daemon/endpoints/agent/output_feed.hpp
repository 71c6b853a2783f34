// OutputFeed streams the output of a container to clients as ProcessIO records.
//
// The feed reads the next chunk of stdout or stderr only after the previous chunk has been sent to
// all clients. So it buffers at most one chunk of each, and a session container is slowed down to
// its slowest client. The feed exists as long as it has at least one client.
#pragma once

#include <array>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "backends/linux/containers/launcher/named_container.hpp"
#include "backends/linux/io/net/http_exchange.hpp"

namespace meseta {

struct StreamFormat {
  api::Encoding encoding = api::Encoding::Json;
  HttpHeaders headers;
};
// Chooses the format of the output stream from the request's Accept and Message-Accept headers.
// Returns a 406 response if the client accepts no supported format.
[[nodiscard]] std::expected<StreamFormat, HttpResponse> stream_format(const HttpRequest& request);

class OutputFeed : public std::enable_shared_from_this<OutputFeed> {
 public:
  static constexpr std::size_t kClientsMax = 16;

  OutputFeed(Reactor& reactor, const std::shared_ptr<NamedContainer>& container);

  // Adds a client, and answers `exchange` with the output stream. `left` is called if the client
  // disconnects before the output has ended.
  void add(HttpExchange& exchange, const StreamFormat& format, std::function<void()> left = {});

 private:
  struct Client {
    std::shared_ptr<HttpStream> stream;
    api::Encoding encoding;
  };

  void read(std::size_t source);
  void forward(std::size_t source, std::optional<std::string> data);
  void send(const api::ProcessIo& io);
  void schedule_heartbeat();

  Reactor& reactor_;
  // The readers of the container's stdout and stderr, in this order.
  std::array<ReadOutput, 2> sources_;
  std::size_t open_ = 2;  // The number of `sources_` that have not reached their end.
  std::vector<Client> clients_;
  bool begun_ = false;
};

}  // namespace meseta
