// AgentPort is the HTTP server of all simulated agents. The address that a client has connected to
// says which one it means.
//
// It has a thread of its own, as its connections must outlast the reactors of the leaders. That
// thread only reads and writes: requests are answered by the owner, in the thread of the world.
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
  using Exchange = std::uint64_t;  // From 1.
  struct News {
    Exchange exchange = 0;
    std::optional<HttpRequest> request;  // None: its stream was closed.
  };

  // `wake` is called in the other thread whenever there is news.
  explicit AgentPort(std::function<void()> wake);
  ~AgentPort();
  AgentPort(const AgentPort&) = delete;
  AgentPort& operator=(const AgentPort&) = delete;

  [[nodiscard]] Result<std::uint16_t> listen() { return http_.listen_on_loopback(); }
  void start(KnownSites sites);

  [[nodiscard]] std::vector<News> take_news();
  // Each request gets one of these three. A response must not come in parts.
  void answer(Exchange exchange, HttpResponse response);
  void begin_stream(Exchange exchange, HttpResponse head);
  void close(Exchange exchange);  // Also ends a stream.

  void write(Exchange stream, std::string text);

 private:
  [[nodiscard]] HttpServer::Admission admit(HttpRequest& head) const;
  void add(News news);

  std::function<void()> wake_;
  KnownSites sites_;
  RealClock clock_{[](Time) {}};
  Loop no_events_{clock_};
  Reactor reactor_;
  HttpServer http_;
  // Of the other thread.
  Exchange exchanges_ = 0;
  std::map<Exchange, std::shared_ptr<HttpExchange>> waiting_;
  std::map<Exchange, std::shared_ptr<HttpStream>> streams_;

  std::mutex mutex_;
  std::vector<News> news_;
  std::thread thread_;
};

}  // namespace meseta::harness
