// Authenticator finds out which client has sent a request (basic authentication).
//
// Verifying a hashed secret takes milliseconds. So it is done in the background, one at a time, and
// the result is remembered: a client that sends its credential with each request pays once. The
// same credential in several requests is verified once for all of them. When the credentials are
// reloaded, all results are forgotten.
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

// The answer to a request that would have to wait for too many others.
[[nodiscard]] HttpResponse too_many_logins();

class Authenticator {
 public:
  // Credentials that wait to be verified. Requests with further ones are refused.
  static constexpr std::size_t kWaitingMax = 256;

  // The principal; none if the credential is missing or invalid. An error is the answer.
  using Identity = tl::expected<std::optional<std::string>, HttpResponse>;
  using Identified = std::function<void(const Identity&)>;

  // It must outlive the run of the reactor. A `file` takes the place of `credentials`.
  Authenticator(Reactor& reactor, Credentials credentials,
                std::shared_ptr<Reloadable<Credentials>> file = nullptr);

  // Calls `identified` once, now or later.
  void identify(const HttpRequest& request, Identified identified);

 private:
  struct Attempt {
    Credential credential;
    std::vector<Identified> waiting;
  };

  [[nodiscard]] std::string digest_of(const Credential& credential) const;
  void follow_file();
  void verify_next();
  void verified(const std::string& digest, bool valid);

  Reactor& reactor_;
  std::shared_ptr<Reloadable<Credentials>> file_;
  std::shared_ptr<const Credentials> credentials_;
  std::string key_;                           // Of the digests, so that they reveal no secret.
  std::map<std::string, std::string> known_;  // By principal: the digest of its valid credential.
  std::map<std::string, Attempt> attempts_;   // By digest.
  std::deque<std::string> queue_;             // Digests. The first is being verified.
};

}  // namespace meseta
