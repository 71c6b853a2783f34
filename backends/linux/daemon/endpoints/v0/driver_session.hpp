// DriverSession is the session of one v0 scheduler with the master, and the link to its driver.
//
// A driver does not wait for the answer to an update or to a repeated registration. Its later calls
// are held until the master has answered, so that they take effect in their order.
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
  // Of all sessions. Each may hold kHeldBytesFree anyway, so that others cannot end a modest one.
  static constexpr std::size_t kAllHeldBytesMax = 256U << 20U;
  static constexpr std::size_t kHeldBytesFree = 64U << 10U;

  enum class End : std::uint8_t {
    Broken,   // The link has broken.
    Refused,  // The driver was sent an error.
    Closed,   // By the master, without an error.
  };
  struct Options {
    SchedulerGate& gate;
    Messenger& messenger;
    std::size_t& all_held_bytes;
    std::optional<std::string> principal;  // If it has authenticated.
    bool again = false;                    // The answer is FrameworkReregistered.
    std::string agent_pid;                 // For all offers.
    std::function<void(const DriverSession&)> registered;
    std::function<void(DriverSession&, End)> ended;  // It may release the session.
  };

  // `call` has a Subscribe that the gate has admitted.
  DriverSession(Options options, const Messenger::Incoming& message, api::SchedulerCall call);
  ~DriverSession() override { options_.all_held_bytes -= held_bytes_; }
  DriverSession(const DriverSession&) = delete;
  DriverSession& operator=(const DriverSession&) = delete;

  // A call of its framework, or another registration.
  void handle(const Messenger::Incoming& message, api::v0::DriverCall call);
  void send_error(const std::string& text);
  void closed() override { finish(refused_ ? End::Refused : End::Closed); }

  // Reads a registration or an update, and lets the gate check it. A refusal is for the driver.
  [[nodiscard]] static Result<api::SchedulerCall> admit(
      const SchedulerGate& gate, const api::v0::DriverCall& call,
      const std::optional<std::string>& principal);

  // Its first registration, without name and body.
  [[nodiscard]] const Messenger::Incoming& origin() const { return origin_; }
  [[nodiscard]] const std::optional<std::string>& principal() const { return options_.principal; }
  // Invalid while a new framework waits for its id.
  [[nodiscard]] FrameworkId claimed() const { return framework().valid() ? framework() : asked_; }
  // Whether it has shown, since its first registration, that it has the id.
  [[nodiscard]] bool heard() const { return heard_; }
  // Whether it has asked for the end of its framework.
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
  // `for_id`: the registration that the link answers names a framework.
  void open_link(bool for_id);
  void subscribe(api::SchedulerCall call);
  void subscribe_again(const api::v0::DriverCall& call);
  void answered(const Body& message);
  void serve_next_held();
  void broken();
  void finish(End how);

  Options options_;
  Messenger::Incoming origin_;
  std::unique_ptr<Messenger::Link> link_;
  Time linked_at_;
  bool linked_for_id_ = false;
  api::v0::DriverForm form_;
  FrameworkId asked_;
  std::optional<Awaited> awaited_;
  std::optional<api::v0::Message> registered_;  // For a repetition that has no id yet.
  std::deque<Held> held_;
  std::size_t held_bytes_ = 0;
  bool deactivated_ = false;
  bool heard_ = false;
  bool leaving_ = false;
  bool refused_ = false;
};

}  // namespace meseta
