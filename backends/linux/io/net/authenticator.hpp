// Authenticator identifies the client that has sent a request, using HTTP basic authentication.
//
// Verifying a hashed secret takes milliseconds. So credentials are verified in the background, one
// at a time, and valid credentials are cached. A client that sends its credential with every
// request therefore waits only once. Concurrent requests with the same credential share one
// verification. The cache is cleared when the credentials are reloaded.
#pragma once

#include <cstddef>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "backends/linux/io/net/credentials.hpp"
#include "backends/linux/io/net/http_message.hpp"
#include "backends/linux/io/net/reloadable.hpp"
#include "backends/linux/io/reactor/reactor.hpp"

namespace meseta {

// Returns the 503 response for a request that is refused because too many other requests are
// waiting for authentication.
[[nodiscard]] HttpResponse too_many_logins();

class Authenticator {
 public:
  // The maximum number of distinct credentials that may wait for verification. A request that would
  // add another credential is refused.
  static constexpr std::size_t kWaitingMax = 256;

  // The result of authentication: the client's principal, or no principal if the credential is
  // missing or invalid. An error holds the response to send to the client.
  using Identity = std::expected<std::optional<std::string>, HttpResponse>;
  using Identified = std::function<void(const Identity&)>;

  // The authenticator must stay alive as long as the reactor runs. If `file` is set, its
  // credentials are used instead of `credentials`.
  Authenticator(Reactor& reactor, Credentials credentials,
                std::shared_ptr<Reloadable<Credentials>> file = nullptr);

  // Authenticates `request`, and calls `identified` exactly once, either immediately or later.
  void identify(const HttpRequest& request, Identified identified);

 private:
  struct Attempt {
    Credential credential;
    std::vector<Identified> waiting;
  };

  [[nodiscard]] std::string digest_of(const Credential& credential) const;
  void refresh_credentials();
  void verify_next();
  void verified(const std::string& digest, bool valid);

  Reactor& reactor_;
  std::shared_ptr<Reloadable<Credentials>> file_;
  std::shared_ptr<const Credentials> credentials_;
  // A random HMAC key for the digests of credentials, so that a digest does not reveal its secret.
  std::string key_;
  // The cache of verified credentials. It maps each principal to the digest of its valid
  // credential.
  std::map<std::string, std::string> known_;
  // The pending verifications, keyed by the digest of the credential.
  std::map<std::string, Attempt> attempts_;
  // The digests of the pending verifications, in order. The first is currently being verified.
  std::deque<std::string> queue_;
};

}  // namespace meseta
