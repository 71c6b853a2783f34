// CramAuthenticator authenticates v0 schedulers for the master with CRAM-MD5 (RFC 2195), and
// remembers their principals.
//
//     client  -- Authenticate (the scheduler's pid) -->  master
//             <-- Mechanisms --     -- Start -->
//             <-- Step (challenge) --     -- Step (principal, digest) -->
//             <-- Completed, Failed or Error --
//
// The authenticating client has its own libprocess pid, separate from the scheduler's, so any
// sender can claim to authenticate any scheduler. These rules make that safe:
//   1. Only a successful attempt changes what the master knows about a scheduler.
//   2. A connected scheduler keeps its principal, and is sent no message about any attempt.
//   3. A principal is valid only for messages from the IP address that has authenticated.
//   4. No answer reveals which principals exist.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "backends/linux/daemon/libprocess/messenger.hpp"
#include "backends/linux/daemon/log/event_log.hpp"
#include "backends/linux/daemon/log/line_limit.hpp"
#include "backends/linux/io/net/security.hpp"
#include "backends/linux/io/reactor/reactor.hpp"

namespace meseta {

class CramAuthenticator {
 public:
  // The maximum number of authentication attempts in progress, in total and from one IP address.
  // Further attempts are dropped, and their drivers retry them.
  static constexpr std::size_t kAttemptsMax = 512;
  static constexpr std::size_t kAttemptsPerIpMax = 64;
  // The maximum size of a registration message that is kept while it waits for an authentication
  // attempt to end.
  static constexpr std::size_t kWaitingBytesMax = 64U << 10U;
  // The maximum number of remembered schedulers that have authenticated but are not connected. At
  // this limit, the oldest one is forgotten.
  static constexpr std::size_t kUnusedMax = 1'024;
  static constexpr Duration kUnusedLifetime = seconds(300);

  // A function that returns true if a framework is currently registered from the given pid.
  using Connected = std::function<bool(const Pid& scheduler)>;

  // All reference arguments must outlive this object, and this object must exist as long as the
  // reactor runs.
  CramAuthenticator(Reactor& reactor, Messenger& messenger, EventLog& log, const Security& security,
                    Duration timeout, Connected connected);
  ~CramAuthenticator();
  CramAuthenticator(const CramAuthenticator&) = delete;
  CramAuthenticator& operator=(const CramAuthenticator&) = delete;

  // Handles the message and returns true if it belongs to the authentication protocol. Returns
  // false for any other message.
  [[nodiscard]] bool handle(const Messenger::Incoming& message);
  // Calls `proceed` with the registration. If the sender's authentication is still in progress, the
  // call is made later, with a copy of the message, when the attempt has ended. Drivers repeat
  // their registration, so only the latest one is kept.
  void after_attempt(const Messenger::Incoming& registration, const Messenger::Receiver& proceed);
  // Returns the principal as which the message's sender has authenticated. Returns nullopt if the
  // sender has not authenticated, or if its secret has since been changed or removed.
  [[nodiscard]] std::optional<std::string> principal(const Messenger::Incoming& message) const;

  void forget(const Pid& scheduler);
  // Forgets all authenticated schedulers, all attempts in progress, and the registrations that wait
  // for them.
  void forget_all();

 private:
  struct Attempt;
  struct Proof {
    std::string principal;
    std::string secret;
    std::uint32_t peer_ip = 0;
    Time at;
  };

  void begin(const Messenger::Incoming& message);
  void challenge(Attempt& attempt, const std::string& mechanism);
  void verify(Attempt& attempt, const std::string& response);
  void fail(Attempt& attempt, const std::string& why);
  void abort_attempt(Attempt& attempt, const std::string& why);
  void end_soon(Attempt& attempt, api::v0::Message last);
  void end(const Attempt& attempt);
  void sweep();
  void make_room();
  void log_failure(const Attempt& attempt, const std::string& why);
  [[nodiscard]] std::shared_ptr<const Credentials> credentials() const;

  Reactor& reactor_;
  Messenger& messenger_;
  EventLog& log_;
  const Security& security_;
  // The credentials that are used if there is no reloadable credentials file.
  const std::shared_ptr<const Credentials> fixed_;
  const Duration timeout_;
  const Connected connected_;
  // The attempts in progress, keyed by the pid of the authenticating client.
  std::map<Pid, std::unique_ptr<Attempt>> attempts_;
  std::map<Pid, Proof> proofs_;  // The successful authentications, keyed by the scheduler's pid.
  LineLimit failure_lines_{100, seconds(1)};
  bool sweeping_ = false;
};

}  // namespace meseta
