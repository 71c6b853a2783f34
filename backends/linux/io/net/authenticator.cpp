#include "backends/linux/io/net/authenticator.hpp"

#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <array>
#include <utility>

#include "api/error_texts.hpp"
#include "backends/linux/io/os/secret.hpp"

namespace meseta {

HttpResponse too_many_logins() {
  HttpResponse busy =
      refused(503, std::string(api::kTooManyText) + " clients are authenticating; try again later");
  busy.headers.emplace_back("Retry-After", "1");
  return busy;
}

Authenticator::Authenticator(Reactor& reactor, Credentials credentials,
                             std::shared_ptr<Reloadable<Credentials>> file)
    : reactor_(reactor),
      file_(std::move(file)),
      credentials_(std::make_shared<const Credentials>(std::move(credentials))),
      key_(new_secret()) {}

std::string Authenticator::digest_of(const Credential& credential) const {
  const std::string text = credential.principal + ":" + credential.secret;
  std::array<unsigned char, EVP_MAX_MD_SIZE> digest{};
  unsigned size = 0;
  HMAC(EVP_sha256(), key_.data(), static_cast<int>(key_.size()),
       reinterpret_cast<const unsigned char*>(text.data()), text.size(), digest.data(), &size);
  return {digest.begin(), digest.begin() + size};
}

void Authenticator::refresh_credentials() {
  if (!file_) return;
  const auto before = std::exchange(credentials_, file_->get());
  if (before != credentials_) known_.clear();
}

void Authenticator::identify(const HttpRequest& request, Identified identified) {
  refresh_credentials();
  if (credentials_->empty()) return identified(std::nullopt);
  const auto credential = basic_credential(request.credentials("Basic"));
  if (!credential) return identified(std::nullopt);
  if (!credentials_->has_hashes()) {
    const bool valid = credentials_->matches(*credential);
    return identified(valid ? std::optional(credential->principal) : std::nullopt);
  }
  const std::string digest = digest_of(*credential);
  const auto known = known_.find(credential->principal);
  if (known != known_.end() && known->second == digest) return identified(credential->principal);
  if (!attempts_.contains(digest)) {
    if (queue_.size() == kWaitingMax) return identified(std::unexpected(too_many_logins()));
    attempts_[digest].credential = *credential;
    queue_.push_back(digest);
    if (queue_.size() == 1) verify_next();
  }
  attempts_[digest].waiting.push_back(std::move(identified));
}

void Authenticator::verify_next() {
  const std::string& digest = queue_.front();
  auto valid = std::make_shared<bool>(false);
  reactor_.run_in_background(
      Reactor::BackgroundQueue::General,
      [credentials = credentials_, credential = attempts_.at(digest).credential, valid] {
        *valid = credentials->matches(credential);
      },
      [this, digest, valid, used = credentials_] {
        refresh_credentials();
        if (used != credentials_) return verify_next();
        verified(digest, *valid);
      });
}

void Authenticator::verified(const std::string& digest, bool valid) {
  const Attempt attempt = std::move(attempts_.extract(digest).mapped());
  queue_.pop_front();
  if (!queue_.empty()) verify_next();
  Identity identity;
  if (valid) {
    identity = attempt.credential.principal;
    known_[attempt.credential.principal] = digest;
  }
  for (const Identified& identified : attempt.waiting) identified(identity);
}

}  // namespace meseta
