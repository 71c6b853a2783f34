// OutputFeed sends the output of a container to clients, as records of ProcessIO.
//
// It reads the next part when all clients have got the last, so it keeps one part of each stream,
// and a session waits for its slowest client. It exists as long as it has a client.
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
// What the client accepts. An error is the answer to it.
[[nodiscard]] tl::expected<StreamFormat, HttpResponse> stream_format(const HttpRequest& request);

class OutputFeed : public std::enable_shared_from_this<OutputFeed> {
 public:
  static constexpr std::size_t kClientsMax = 16;

  OutputFeed(Reactor& reactor, const std::shared_ptr<NamedContainer>& container);

  // Answers the exchange. `left` is called if the client disconnects before the output has ended.
  void add(HttpExchange& exchange, const StreamFormat& format, std::function<void()> left = {});

 private:
  struct Client {
    std::shared_ptr<HttpStream> stream;
    api::Encoding encoding;
  };

  void read(std::size_t source);
  void pass_on(std::size_t source, std::optional<std::string> data);
  void send(const api::ProcessIo& io);
  void await_heartbeat();

  Reactor& reactor_;
  std::array<ReadOutput, 2> sources_;  // Of stdout and stderr.
  std::size_t open_ = 2;               // Sources that have not ended.
  std::vector<Client> clients_;
  bool begun_ = false;
};

}  // namespace meseta
