// AgentPort is the single HTTP server for all simulated agents. The IP address to which a client
// connects selects the agent.
//
// The server has its own thread, because its connections must outlive the reactor of each leader.
// The server's thread only reads and writes. The owner of this object answers the requests in the
// simulation's thread.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "backends/linux/io/net/http_server.hpp"
#include "backends/linux/io/net/known_sites.hpp"

namespace meseta::harness {

class AgentPort {
 public:
  // Identifies a request and its response or stream. The numbers start at 1.
  using Exchange = std::uint64_t;
  struct ExchangeUpdate {
    Exchange exchange = 0;
    // The new request, or nothing if the exchange's stream was closed.
    std::optional<HttpRequest> request;
  };

  // `wake` is called in the server's thread whenever take_updates() has something new to return.
  explicit AgentPort(std::function<void()> wake);
  ~AgentPort();
  AgentPort(const AgentPort&) = delete;
  AgentPort& operator=(const AgentPort&) = delete;

  [[nodiscard]] Result<std::uint16_t> listen() { return http_.listen_on_loopback(); }
  void start(KnownSites sites);

  [[nodiscard]] std::vector<ExchangeUpdate> take_updates();
  // For each request, call exactly one of answer(), begin_stream() and close(). A response that is
  // passed to answer() must be complete, not written in parts.
  void answer(Exchange exchange, HttpResponse response);
  void begin_stream(Exchange exchange, HttpResponse head);
  // Closes the connection of an unanswered request, or ends a stream.
  void close(Exchange exchange);

  void write(Exchange stream, std::string text);

 private:
  [[nodiscard]] HttpServer::Admission admit(HttpRequest& head) const;
  void add(ExchangeUpdate update);

  std::function<void()> wake_;
  KnownSites sites_;
  RealClock clock_{[](Time) {}};
  Loop no_events_{clock_};
  Reactor reactor_;
  HttpServer http_;
  // Only the server's thread uses the next three members.
  Exchange exchanges_ = 0;
  std::map<Exchange, std::shared_ptr<HttpExchange>> waiting_;
  std::map<Exchange, std::shared_ptr<HttpStream>> streams_;

  std::mutex mutex_;
  std::vector<ExchangeUpdate> updates_;
  std::thread thread_;
};

}  // namespace meseta::harness
