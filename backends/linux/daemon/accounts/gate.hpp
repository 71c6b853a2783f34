// A Gate is what stands before all routes of a daemon in a cluster with accounts. It finds out who
// the client is, and lets it pass only where its role may (accounts/routes.hpp).
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "backends/linux/accounts/routes.hpp"
#include "backends/linux/io/net/http_exchange.hpp"

namespace meseta::accounts {

class Gate {
 public:
  Gate() = default;
  Gate(const Gate&) = delete;
  Gate& operator=(const Gate&) = delete;
  virtual ~Gate() = default;

  // Sets the principal in `head`, and returns the refusal, if any. `path`: see route_of().
  [[nodiscard]] virtual std::optional<HttpResponse> admit(std::string_view path,
                                                          HttpRequest& head) = 0;
  // The same exchange, whose stream ends when its login is revoked.
  [[nodiscard]] std::shared_ptr<HttpExchange> watched(const HttpRequest& request,
                                                      std::shared_ptr<HttpExchange> exchange);

 protected:
  // `why_unknown`: for a client without a role.
  [[nodiscard]] static std::optional<HttpResponse> refusal(Server server, std::string_view path,
                                                           std::optional<Role> role,
                                                           const std::string& why_unknown);
  void cut_streams(const std::function<bool(const std::string& login)>& is_revoked);
  // Each answer to a command names them, so that it learns of new masters.
  void set_masters(std::string addresses) { masters_ = std::move(addresses); }

 private:
  class WatchedExchange;

  static constexpr std::size_t kStreamsMin = 64;

  std::multimap<std::string, std::weak_ptr<HttpStream>> streams_;  // By login.
  std::size_t streams_max_ = kStreamsMin;  // Above it, those that have ended are forgotten.
  std::string masters_;
};

inline constexpr const char* kMastersHeader = "Meseta-Masters";
inline constexpr const char* kChallenge = R"(Basic realm="meseta")";  // With the status 401.

}  // namespace meseta::accounts
