// CramAuthenticator is how a master learns the principal of a v0 scheduler: CRAM-MD5 (RFC 2195).
//
//     client  -- Authenticate (the scheduler's pid) -->  master
//             <-- Mechanisms --     -- Start -->
//             <-- Step (challenge) --     -- Step (principal, digest) -->
//             <-- Completed, Failed or Error --
//
// The client has a pid of its own, so any sender can name a scheduler. Therefore:
//   1. Only an attempt that succeeds changes what is known of a scheduler.
//   2. While a scheduler is connected, it keeps its principal and hears of no attempt.
//   3. A principal holds only for messages from the computer that has proved it.
//   4. No answer tells which principals exist.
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
  // Attempts that run. Further ones are dropped, and their drivers repeat them.
  static constexpr std::size_t kAttemptsMax = 512;
  static constexpr std::size_t kAttemptsOfComputerMax = 64;
  static constexpr std::size_t kWaitingBytesMax = 64U << 10U;  // Of a registration.
  // Schedulers that have authenticated and are not connected. The oldest one is forgotten.
  static constexpr std::size_t kUnusedMax = 1'024;
  static constexpr Duration kUnusedLifetime = seconds(300);

  // Whether a framework is registered from this pid.
  using Connected = std::function<bool(const Pid& scheduler)>;

  // The references must outlive it, and it must outlive the run of the reactor.
  CramAuthenticator(Reactor& reactor, Messenger& messenger, EventLog& log, const Security& security,
                    Duration timeout, Connected connected);
  ~CramAuthenticator();
  CramAuthenticator(const CramAuthenticator&) = delete;
  CramAuthenticator& operator=(const CramAuthenticator&) = delete;

  // False: the message is not one of authentication.
  [[nodiscard]] bool handle(const Messenger::Incoming& message);
  // Calls `proceed` now, or with a copy when the attempt for the sender has ended. Drivers repeat a
  // registration, so only the latest one waits.
  void after_attempt(const Messenger::Incoming& registration, const Messenger::Receiver& proceed);
  // Of the sender. None: it has not authenticated, or its secret was changed or removed since.
  [[nodiscard]] std::optional<std::string> principal(const Messenger::Incoming& message) const;

  void forget(const Pid& scheduler);
  void forget_all();  // Also attempts, and the registrations that wait.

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
  void break_off(Attempt& attempt, const std::string& why);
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
  const std::shared_ptr<const Credentials> fixed_;  // Those that are in no file.
  const Duration timeout_;
  const Connected connected_;
  std::map<Pid, std::unique_ptr<Attempt>> attempts_;  // By client.
  std::map<Pid, Proof> proofs_;                       // By scheduler.
  LineLimit failure_lines_{100, seconds(1)};
  bool sweeping_ = false;
};

}  // namespace meseta
