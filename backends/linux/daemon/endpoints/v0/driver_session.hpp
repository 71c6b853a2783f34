// DriverSession is the session of one v0 scheduler with the master, together with the connection
// (link) to the scheduler's driver.
//
// A driver sends further calls without waiting for the answer to a framework update or to a
// repeated registration. The session holds these calls until the master has answered, so that all
// calls take effect in the order in which they were sent.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "api/v0/scheduler.hpp"
#include "backends/linux/daemon/endpoints/scheduler_gate.hpp"
#include "backends/linux/daemon/libprocess/messenger.hpp"

namespace meseta {

class DriverSession final : public SchedulerGate::Session,
                            public std::enable_shared_from_this<DriverSession> {
 public:
  static constexpr std::size_t kHeldBytesMax = 64U << 20U;
  // The limit on the held calls of all sessions together. Above this limit each session may still
  // hold kHeldBytesFree, so that other frameworks cannot cause a session with few held calls to be
  // ended.
  static constexpr std::size_t kAllHeldBytesMax = 256U << 20U;
  static constexpr std::size_t kHeldBytesFree = 64U << 10U;

  enum class End : std::uint8_t {
    Broken,   // The connection to the driver has broken.
    Refused,  // The driver was sent a FrameworkError.
    Closed,   // The master closed the session without an error.
  };
  struct Options {
    SchedulerGate& gate;
    Messenger& messenger;
    std::size_t& all_held_bytes;
    // The scheduler's principal. Unset if the scheduler has not authenticated.
    std::optional<std::string> principal;
    // If true, the registration is answered with FrameworkReregistered instead of
    // FrameworkRegistered.
    bool is_reregistration = false;
    std::string agent_pid;  // The agent pid that all offers to this driver name.
    std::function<void(const DriverSession&)> registered;
    // Called when the session has ended. The callback may release its reference to the session.
    std::function<void(DriverSession&, End)> ended;
  };

  // Opens the session and subscribes the framework. `call` must contain a Subscribe that admit()
  // has accepted.
  DriverSession(Options options, const Messenger::Incoming& message, api::SchedulerCall call);
  ~DriverSession() override { options_.all_held_bytes -= held_bytes_; }
  DriverSession(const DriverSession&) = delete;
  DriverSession& operator=(const DriverSession&) = delete;

  // Handles a message from this session's driver, which is either a call of the framework or a
  // repeated registration.
  void handle(const Messenger::Incoming& message, api::v0::DriverCall call);
  void send_error(const std::string& text);
  void closed() override { finish(refused_ ? End::Refused : End::Closed); }

  // Parses a registration or a framework update, and runs the gate's checks on it. If the call is
  // refused, the returned error is the text to send to the driver.
  [[nodiscard]] static Result<api::SchedulerCall> admit(
      const SchedulerGate& gate, const api::v0::DriverCall& call,
      const std::optional<std::string>& principal);

  // Returns the driver's first registration message, with `name` and `body` cleared.
  [[nodiscard]] const Messenger::Incoming& origin() const { return origin_; }
  [[nodiscard]] const std::optional<std::string>& principal() const { return options_.principal; }
  // Returns the id of the framework that the driver has registered or is registering. The id is
  // invalid while a new framework waits for the master to assign one.
  [[nodiscard]] FrameworkId claimed_id() const {
    return framework().valid() ? framework() : requested_id_;
  }
  // Returns true if the driver has sent a message with its framework id, which proves that it knows
  // the id.
  [[nodiscard]] bool knows_id() const { return knows_id_; }
  // Returns true if the driver has asked to tear down its framework.
  [[nodiscard]] bool leaving() const { return leaving_; }

 private:
  // A Subscribe that the master has not answered.
  struct Awaited {
    Ref<FrameworkInfo> info;
    api::EventFormat format;
    bool is_update = false;
  };
  struct Held {
    std::string name;
    api::v0::DriverCall call;
    [[nodiscard]] std::size_t bytes() const {
      return sizeof(Held) + name.size() + call.bytes.size();
    }
  };

  void write(const Body& message) override;
  [[nodiscard]] bool parses_killing() const override { return false; }

  [[nodiscard]] Result<void> serve(const api::v0::DriverCall& call);
  // Opens a new connection to the driver. `for_id` is true if the registration that will be
  // answered on this connection contains a framework id.
  void open_link(bool for_id);
  void subscribe(api::SchedulerCall call);
  void subscribe_again(const api::v0::DriverCall& call);
  void on_answer(const Body& message);
  void serve_next_held();
  void on_link_broken();
  void finish(End how);

  Options options_;
  Messenger::Incoming origin_;
  std::unique_ptr<Messenger::Link> link_;
  Time linked_at_;
  bool linked_for_id_ = false;
  api::v0::DriverForm form_;
  FrameworkId requested_id_;
  std::optional<Awaited> awaited_;
  // The FrameworkRegistered message. It is sent again if the driver repeats its registration
  // without a framework id.
  std::optional<api::v0::Message> registered_;
  std::deque<Held> held_;
  std::size_t held_bytes_ = 0;
  bool deactivated_ = false;
  bool knows_id_ = false;
  bool leaving_ = false;
  bool refused_ = false;
};

}  // namespace meseta
