// OpenStreams are the streams of a daemon's clients, each with the name of the secret by which it
// was opened, so that it can end with that.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>

#include "backends/linux/io/net/http_exchange.hpp"

namespace meseta::accounts {

class OpenStreams {
 public:
  // The same exchange, whose stream is remembered. This object must outlive it.
  [[nodiscard]] std::shared_ptr<HttpExchange> watched(const std::string& login,
                                                      std::shared_ptr<HttpExchange> exchange);
  void cut(const std::function<bool(const std::string& login)>& is_revoked);
  // Each answer to a command names them, so that it learns of new masters.
  void set_masters(std::string addresses) { masters_ = std::move(addresses); }

 private:
  class WatchedExchange;

  static constexpr std::size_t kStreamsMin = 64;

  std::multimap<std::string, std::weak_ptr<HttpStream>> streams_;  // By login.
  std::size_t streams_max_ = kStreamsMin;  // With more, ended streams are removed.
  std::string masters_;
};

inline constexpr const char* kMastersHeader = "Meseta-Masters";

}  // namespace meseta::accounts
