// OpenStreams tracks the open HTTP streams of a daemon by the login that opened them, so that the
// streams can be closed when the login is revoked.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>

#include "backends/linux/io/net/http_exchange.hpp"

namespace meseta::accounts {

class OpenStreams {
 public:
  // Returns a wrapper of `exchange` that records under `login` each stream that it opens. This
  // OpenStreams object must outlive the wrapper.
  [[nodiscard]] std::shared_ptr<HttpExchange> watched(const std::string& login,
                                                      std::shared_ptr<HttpExchange> exchange);
  void close_revoked(const std::function<bool(const std::string& login)>& is_revoked);
  // Sets the addresses of the masters. Watched exchanges send them in a header of each response
  // with the status 200, so that command-line clients learn about new masters.
  void set_masters(std::string addresses) { masters_ = std::move(addresses); }

 private:
  class WatchedExchange;

  static constexpr std::size_t kStreamsMin = 64;

  // The streams, keyed by the login that opened them.
  std::multimap<std::string, std::weak_ptr<HttpStream>> streams_;
  // When `streams_` reaches this size, the entries of streams that have ended are removed.
  std::size_t streams_max_ = kStreamsMin;
  std::string masters_;
};

inline constexpr const char* kMastersHeader = "Meseta-Masters";

}  // namespace meseta::accounts
