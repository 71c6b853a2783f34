// V0Schedulers receives the messages that v0 scheduler drivers send to the libprocess process
// `master`. It decides which driver controls each framework, by these rules:
//
//   1. A pid has at most one session, and only calls from that pid reach the session.
//   2. Without `force`, a driver cannot take over a framework from another driver that this leader
//      has served.
//   3. A FrameworkError stops a driver permanently. So only the leader sends this error, and never
//      to a driver that may be about to register with the leader.
//   4. No state is kept for a sender that has neither a session nor a framework.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>

#include "backends/linux/daemon/endpoints/v0/cram_authenticator.hpp"
#include "backends/linux/daemon/endpoints/v0/driver_session.hpp"
#include "backends/linux/daemon/libprocess/v0_options.hpp"

namespace meseta {

class V0Schedulers {
 public:
  // How long a teardown is still accepted after the driver's link has broken. A scheduler can exit
  // so soon after sending its teardown that the master notices the broken link first.
  static constexpr Duration kLateTeardown = seconds(5);

  // Everything that these options reference must outlive the V0Schedulers.
  struct Options {
    SchedulerGate& gate;
    Messenger& messenger;
    const Security& security;
    const V0Options& v0;
    std::function<bool()> leads;
    // True if another master at a different address can become the leader, and drivers can follow
    // it there.
    bool leader_moves = false;
    // The time after an election by which a driver that follows the leader has noticed the new
    // leader.
    Duration detection_time;
  };

  explicit V0Schedulers(Options options);

  // Call become_leader() when this master becomes the leader, and step_down() when it stops
  // leading. step_down() closes all sessions.
  void become_leader();
  void step_down();

  // Returns the number of authentication attempts so far, whether they succeeded or failed.
  [[nodiscard]] std::uint64_t authentications() const { return authentications_; }

 private:
  using Incoming = Messenger::Incoming;

  // The driver that most recently registered a framework.
  struct Owner {
    Pid pid;
    std::uint32_t peer_ip = 0;
    SessionId session;
    std::optional<Time> broken_at;
    bool knows_id = true;
  };

  void handle(const Incoming& message);
  void handle_registration(const Incoming& message);
  void open_session(const Incoming& message, const api::v0::DriverCall& call);
  void handle_unregistered(const Incoming& message, const api::v0::DriverCall& call);
  void on_registered(const DriverSession& driver);
  void on_ended(DriverSession& driver, DriverSession::End how);
  void send_error(const Incoming& message, const std::string& text) const;

  // Returns the driver that most recently registered the framework, or null if no driver has
  // registered it with this leader.
  [[nodiscard]] const Owner* owner_of(FrameworkId framework) const;
  // Returns true if the framework's most recent scheduler is not the driver at `pid`.
  [[nodiscard]] bool failed_over(const FrameworkRecord& framework, const Pid& pid) const;
  [[nodiscard]] bool has_session(FrameworkId framework) const;
  // Returns the id of the framework that an identical earlier registration from `pid` created, if
  // the driver may never have received the answer. Returns an invalid id if there is no such
  // framework.
  [[nodiscard]] FrameworkId find_unanswered(const Pid& pid, const FrameworkInfo& info) const;
  [[nodiscard]] std::string agent_pid(const Incoming& registration) const;
  [[nodiscard]] Time now() const { return options_.gate.options().reactor.clock().now(); }

  Options options_;
  CramAuthenticator authenticator_;
  std::uint64_t authentications_ = 0;
  // The total size of the calls that all sessions hold. The sessions reference this counter, so it
  // must outlive `drivers_`.
  std::size_t held_bytes_ = 0;
  std::map<Pid, std::shared_ptr<DriverSession>> drivers_;
  std::map<FrameworkId, Owner> owners_;
  // The size of `owners_` after the entries of removed frameworks were last erased. The next sweep
  // happens when the map has more than doubled.
  std::size_t owners_swept_ = 0;
  Time elected_at_;
};

}  // namespace meseta
