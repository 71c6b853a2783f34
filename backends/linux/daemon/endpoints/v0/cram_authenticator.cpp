#include "backends/linux/daemon/endpoints/v0/cram_authenticator.hpp"

#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <algorithm>
#include <array>
#include <boost/algorithm/hex.hpp>
#include <ctime>
#include <iterator>
#include <string_view>
#include <utility>
#include <vector>

#include "api/v0/authentication.hpp"
#include "api/v0/scheduler.hpp"
#include "backends/linux/io/net/secret_hash.hpp"
#include "backends/linux/io/os/secret.hpp"

namespace meseta {

namespace {

using CramStep = api::v0::Authentication;

constexpr const char* kCramMechanism = "CRAM-MD5";
constexpr std::size_t kCramMessageBytesMax = 4'096;
constexpr Duration kCramSweepInterval = milliseconds(250);
constexpr Duration kCramLastMessageDelay = milliseconds(500);

// Returns the HMAC-MD5 of the challenge in hexadecimal, or nullopt if OpenSSL is configured without
// MD5.
std::optional<std::string> cram_digest(const std::string& secret, std::string_view challenge) {
  std::array<unsigned char, EVP_MAX_MD_SIZE> digest{};
  unsigned size = 0;
  if (HMAC(EVP_md5(), secret.data(), static_cast<int>(secret.size()),
           reinterpret_cast<const unsigned char*>(challenge.data()), challenge.size(),
           digest.data(), &size) == nullptr) {
    return std::nullopt;
  }
  std::string text;
  boost::algorithm::hex_lower(digest.begin(), digest.begin() + size, std::back_inserter(text));
  return text;
}

// Returns a hint for the client about why authentication may have failed, or an empty string if a
// wrong credential is the only possible cause. The hint must not depend on the principal, so that
// it does not reveal which principals exist.
std::string cram_hint(const Credentials& credentials, const Security& security) {
  if (!cram_digest("any", "any"))
    return "the master's OpenSSL does not support MD5, which CRAM-MD5 needs";
  const std::string needed = "CRAM-MD5 needs the plain secret in the master's --credentials";
  if (credentials.empty()) {
    return security.authenticator ? "the master has only an authenticator module; " + needed
                                  : "the master has no --credentials; add them, or start the "
                                    "framework without a credential";
  }
  if (credentials.has_hashes()) {
    return "the credential is wrong, or the master has only a hash of its secret; " + needed;
  }
  return security.authenticator ? "the credential is wrong, or only a module knows it; " + needed
                                : "";
}

}  // namespace

struct CramAuthenticator::Attempt {
  Pid client;
  Pid scheduler;
  Pid master;
  std::uint32_t peer_ip = 0;
  Time ends_at;
  std::unique_ptr<Messenger::Link> link;
  std::string challenge;  // The challenge for the client. Empty until it has been sent.
  std::string principal;  // The principal that the client claims, which may not be verified.
  // The final message for the client, which is sent at `ends_at`. It is set once the attempt has
  // failed.
  std::optional<api::v0::Message> last;
  std::function<void()> waiting;
};

CramAuthenticator::CramAuthenticator(Reactor& reactor, Messenger& messenger, EventLog& log,
                                     const Security& security, Duration timeout,
                                     Connected connected)
    : reactor_(reactor),
      messenger_(messenger),
      log_(log),
      security_(security),
      fixed_(std::make_shared<const Credentials>(security.credentials)),
      timeout_(timeout),
      connected_(std::move(connected)) {}

CramAuthenticator::~CramAuthenticator() = default;

std::shared_ptr<const Credentials> CramAuthenticator::credentials() const {
  return security_.credentials_file ? security_.credentials_file->get() : fixed_;
}

bool CramAuthenticator::handle(const Messenger::Incoming& message) {
  const auto step = api::v0::authentication_named(message.name);
  if (!step) return false;
  const auto found = attempts_.find(message.from);
  Attempt* const attempt = found == attempts_.end() ? nullptr : found->second.get();
  if (message.body.size() > kCramMessageBytesMax) {
    messenger_.drop(message, "it has more than " + std::to_string(kCramMessageBytesMax) + " bytes");
  } else if (attempt != nullptr && attempt->peer_ip != message.peer_ip) {
    messenger_.drop(message, "another machine is authenticating with this pid");
  } else if (*step == CramStep::Request) {
    if (attempt != nullptr) end(*attempt);
    begin(message);
  } else if (attempt == nullptr || attempt->last) {
    messenger_.drop(message, "the sender is not authenticating");
  } else if (const auto value = api::v0::authentication_value(message.body); !value) {
    abort_attempt(*attempt, "the message cannot be parsed");
  } else if (*step == CramStep::Start && attempt->challenge.empty()) {
    challenge(*attempt, *value);
  } else if (*step == CramStep::Step && !attempt->challenge.empty()) {
    verify(*attempt, *value);
  } else {
    abort_attempt(*attempt, std::string(message.name) + " is out of order");
  }
  return true;
}

void CramAuthenticator::begin(const Messenger::Incoming& message) {
  const auto scheduler =
      Pid::parse(api::v0::authentication_value(message.body).value_or(""), message.peer_ip);
  if (!scheduler) return messenger_.drop(message, "pid: " + scheduler.error().message);
  if (const auto allowed = messenger_.may_claim(message, *scheduler); !allowed) {
    return messenger_.drop(message, allowed.error().message);
  }
  const auto own = std::count_if(attempts_.begin(), attempts_.end(), [&](const auto& other) {
    return other.second->peer_ip == message.peer_ip;
  });
  if (attempts_.size() >= kAttemptsMax || std::cmp_greater_equal(own, kAttemptsPerIpMax)) {
    return messenger_.drop(message, "too many schedulers are authenticating");
  }
  Attempt& attempt = *(attempts_[message.from] = std::make_unique<Attempt>(
                           Attempt{.client = message.from,
                                   .scheduler = *scheduler,
                                   .master = message.to,
                                   .peer_ip = message.peer_ip,
                                   .ends_at = reactor_.clock().now() + timeout_}));
  attempt.link =
      messenger_.link_untrusted(message.to, message.from, [this, &attempt](const std::string& why) {
        if (!attempt.last)
          log_failure(attempt, "no connection to " + attempt.client.str() + ": " + why);
        end(attempt);
      });
  attempt.link->send(api::v0::authentication(CramStep::Mechanisms, kCramMechanism));
  if (!std::exchange(sweeping_, true)) reactor_.after(kCramSweepInterval, [this] { sweep(); });
}

void CramAuthenticator::challenge(Attempt& attempt, const std::string& mechanism) {
  if (mechanism != kCramMechanism)
    return abort_attempt(attempt, "the only supported mechanism is CRAM-MD5");
  attempt.challenge = "<" + new_secret() + "." + std::to_string(std::time(nullptr)) + "@meseta>";
  attempt.link->send(api::v0::authentication(CramStep::Step, attempt.challenge));
}

void CramAuthenticator::verify(Attempt& attempt, const std::string& response) {
  // Split at the last space, because a principal can contain spaces.
  const std::size_t space = response.rfind(' ');
  if (space == std::string::npos) return fail(attempt, "expected a principal and a digest");
  attempt.principal = response.substr(0, space);
  const auto secret = security_.any_secret ? std::optional<std::string>("any")
                                           : credentials()->stored_secret(attempt.principal);
  const auto digest = cram_digest(secret.value_or(""), attempt.challenge);
  if (!digest) return fail(attempt, "OpenSSL does not support MD5");
  const bool right = security_.any_secret || same_secret(response.substr(space + 1), *digest);
  if (!secret) return fail(attempt, "the principal is not in --credentials");
  // Refuse a hashed secret even if the digest matches, because knowing the hash must not be enough
  // to authenticate.
  if (is_secret_hash(*secret).value_or(true)) {
    return fail(attempt, "--credentials has a hash of the secret; CRAM-MD5 needs the plain secret");
  }
  if (!right) return fail(attempt, "the secret is wrong");
  const auto before = proofs_.find(attempt.scheduler);
  if (before != proofs_.end() && connected_(attempt.scheduler) &&
      (before->second.principal != attempt.principal ||
       before->second.peer_ip != attempt.peer_ip)) {
    return abort_attempt(attempt, "another framework is connected at " + attempt.scheduler.str());
  }
  make_room();
  proofs_[attempt.scheduler] = {.principal = attempt.principal,
                                .secret = *secret,
                                .peer_ip = attempt.peer_ip,
                                .at = reactor_.clock().now()};
  log_.write(LogLevel::Info, "v0_authenticated",
             {{"pid", attempt.scheduler.str()}, {"principal", attempt.principal}});
  attempt.link->send(api::v0::authentication(CramStep::Completed));
  end(attempt);
}

// Ends the attempt as failed. The Failed message carries no text, and a driver shows only the first
// error that it receives. So an error with a hint is sent first, and Failed follows after a delay.
void CramAuthenticator::fail(Attempt& attempt, const std::string& why) {
  log_failure(attempt, why);
  const std::string hint = cram_hint(*credentials(), security_);
  if (!hint.empty() && !connected_(attempt.scheduler) && !proofs_.contains(attempt.scheduler)) {
    messenger_.send(attempt.master, attempt.scheduler,
                    api::v0::framework_error("Master refused authentication: " + hint));
  }
  end_soon(attempt, api::v0::authentication(CramStep::Failed));
}

// Ends the attempt with a protocol error. The error is sent after a delay, because libmesos retries
// immediately when it receives one.
void CramAuthenticator::abort_attempt(Attempt& attempt, const std::string& why) {
  log_failure(attempt, why);
  end_soon(attempt, api::v0::authentication(CramStep::Error, why));
}

void CramAuthenticator::end_soon(Attempt& attempt, api::v0::Message last) {
  attempt.last = std::move(last);
  attempt.ends_at = reactor_.clock().now() + kCramLastMessageDelay;
}

void CramAuthenticator::end(const Attempt& attempt) {
  const auto ended = attempts_.extract(attempt.client);
  if (ended.mapped()->waiting) ended.mapped()->waiting();
}

// Ends the attempts whose deadline has passed. One periodic timer serves all attempts, because the
// reactor's timers cannot be cancelled.
void CramAuthenticator::sweep() {
  std::vector<Pid> due;
  for (const auto& [client, attempt] : attempts_) {
    if (attempt->ends_at <= reactor_.clock().now()) due.push_back(client);
  }
  for (const Pid& client : due) {
    const auto found = attempts_.find(client);
    // Ending an attempt resumes its waiting registration, which can end other attempts.
    if (found == attempts_.end()) continue;
    const Attempt& attempt = *found->second;
    const std::string late = "no answer within --authentication-v0-timeout";
    if (!attempt.last) log_failure(attempt, late);
    attempt.link->send(attempt.last.value_or(api::v0::authentication(CramStep::Error, late)));
    end(attempt);
  }
  sweeping_ = !attempts_.empty();
  if (sweeping_) reactor_.after(kCramSweepInterval, [this] { sweep(); });
}

void CramAuthenticator::make_room() {
  if (proofs_.size() < kUnusedMax) return;
  std::vector<std::pair<Time, Pid>> unused;
  for (const auto& [scheduler, proof] : proofs_) {
    if (!connected_(scheduler)) unused.emplace_back(proof.at, scheduler);
  }
  if (unused.size() >= kUnusedMax)
    proofs_.erase(std::min_element(unused.begin(), unused.end())->second);
}

void CramAuthenticator::log_failure(const Attempt& attempt, const std::string& why) {
  if (!failure_lines_.allows(reactor_.clock().now())) return;
  log_.write(LogLevel::Warning, "v0_authentication_failed",
             {{"pid", attempt.scheduler.str()},
              {"principal", attempt.principal},
              {"why", why},
              {"skipped", failure_lines_.take_skipped()}});
}

// The registration of a scheduler that is already authenticated or connected does not wait.
// Otherwise any sender could delay it by starting an attempt in its name.
void CramAuthenticator::after_attempt(const Messenger::Incoming& registration,
                                      const Messenger::Receiver& proceed) {
  Attempt* latest = nullptr;
  for (const auto& [client, attempt] : attempts_) {
    if (attempt->scheduler != registration.from || attempt->peer_ip != registration.peer_ip)
      continue;
    attempt->waiting = nullptr;
    if (latest == nullptr || latest->ends_at < attempt->ends_at) latest = attempt.get();
  }
  if (latest == nullptr || principal(registration) || connected_(registration.from)) {
    return proceed(registration);
  }
  if (registration.body.size() > kWaitingBytesMax) {
    return messenger_.drop(registration,
                           "it is too large to be queued until authentication completes");
  }
  latest->waiting = [proceed, copy = registration, name = std::string(registration.name),
                     body = std::string(registration.body)]() mutable {
    copy.name = name;
    copy.body = body;
    proceed(copy);
  };
}

std::optional<std::string> CramAuthenticator::principal(const Messenger::Incoming& message) const {
  const auto found = proofs_.find(message.from);
  if (found == proofs_.end()) return std::nullopt;
  const Proof& proof = found->second;
  const bool holds =
      connected_(message.from) || reactor_.clock().now() < proof.at + kUnusedLifetime;
  if (!holds || proof.peer_ip != message.peer_ip) return std::nullopt;
  if (security_.any_secret) return proof.principal;
  return credentials()->stored_secret(proof.principal) == proof.secret
             ? std::optional(proof.principal)
             : std::nullopt;
}

void CramAuthenticator::forget(const Pid& scheduler) { proofs_.erase(scheduler); }

void CramAuthenticator::forget_all() {
  attempts_.clear();
  proofs_.clear();
}

}  // namespace meseta
