// V0Schedulers is the process `master` of the v0 protocol: it decides which driver has a framework.
//
//   1. A pid has at most one session, and only calls from that pid reach it.
//   2. Without `force`, no driver takes a framework from another that this leader has served.
//   3. A FrameworkError ends a driver for good. So only the leader sends one, and not to a driver
//      that may be about to register with it.
//   4. Nothing is kept of a sender that has neither a session nor a framework.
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
  // A process can end so soon after its teardown that the end of its link arrives first.
  static constexpr Duration kLateTeardown = seconds(5);

  // What it refers to must outlive the endpoint.
  struct Options {
    SchedulerGate& gate;
    Messenger& messenger;
    const Security& security;
    const V0Options& v0;
    std::function<bool()> leads;
    bool leader_moves = false;  // Drivers can follow it to another address.
    Duration detection_time;    // A driver that follows the leader has noticed an election by then.
  };

  explicit V0Schedulers(Options options);

  // Of a leadership.
  void begin();
  void end();

  // Attempts, whatever their outcome.
  [[nodiscard]] std::uint64_t authentications() const { return authentications_; }

 private:
  using Incoming = Messenger::Incoming;

  // The driver that has registered a framework last.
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
  void handle_stranger(const Incoming& message, const api::v0::DriverCall& call);
  void registered(const DriverSession& driver);
  void ended(DriverSession& driver, DriverSession::End how);
  void send_error(const Incoming& message, const std::string& text) const;

  // Null if no driver has registered it with this leader.
  [[nodiscard]] const Owner* owner_of(FrameworkId framework) const;
  // Whether the latest scheduler of the framework is not this one.
  [[nodiscard]] bool failed_over(const FrameworkRecord& framework, const Pid& pid) const;
  [[nodiscard]] bool has_session(FrameworkId framework) const;
  // The framework of an equal registration whose answer may not have arrived. Invalid if none.
  [[nodiscard]] FrameworkId unanswered(const Pid& pid, const FrameworkInfo& info) const;
  [[nodiscard]] std::string agent_pid(const Incoming& registration) const;
  [[nodiscard]] Time now() const { return options_.gate.options().reactor.clock().now(); }

  Options options_;
  CramAuthenticator authenticator_;
  std::uint64_t authentications_ = 0;
  std::size_t held_bytes_ = 0;  // Of all sessions, which it must outlive.
  std::map<Pid, std::shared_ptr<DriverSession>> drivers_;
  std::map<FrameworkId, Owner> owners_;
  std::size_t owners_swept_ = 0;  // How many were left when those of removed frameworks went.
  Time elected_at_;
};

}  // namespace meseta
