// FrameworkSubscription decides when the framework of services subscribes, with which roles, and
// what happens when the master refuses the subscription. The object's owner makes the actual
// subscription, and stores id() and accepted_roles().
//
//     none --should_subscribe()--> asked --note_subscribed()--> accepted --should_subscribe()--+
//      ^                             |                             |                           v
//      +-----------------------------+-----------------------------+         asked, with more roles
//        note_refusal(), note_stopped(), forget()
//
//   1. A subscription is replaced only if the services need a role or GPUs that it does not cover.
//   2. A subscription is not replaced before the framework has an id, because that would create a
//      second framework.
//   3. If the master refuses new roles, the framework subscribes with the previously accepted roles
//      until the user's next change. This way the other services are still supervised.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "engine/base/error.hpp"
#include "engine/event/info.hpp"
#include "services/state.hpp"

namespace meseta::services {

class FrameworkSubscription {
 public:
  struct Options {
    // The template for each subscription. should_subscribe() overwrites its roles and its GPU
    // capability.
    FrameworkInfo info;
    // How long to wait before subscribing again, after a refusal that a return to the accepted
    // roles cannot avoid.
    Duration retry_pause;
    // If true, a removal of the framework takes the services down even if the removal happened
    // before this object was created. If false, the services start again in a new framework in that
    // case.
    bool earlier_removal_holds = false;
  };

  enum class Refused : std::uint8_t {
    Retry,  // The owner should subscribe again when should_subscribe() returns true.
    // Another scheduler has taken over the framework. As with Retry, should_subscribe() says when
    // to subscribe again, and doing so takes the framework back.
    Replaced,
    Removed,  // The framework and its tasks have been removed. The owner must call after_removal().
  };

  // Returns a FrameworkInfo with the settings that all frameworks of services have on a real
  // cluster.
  [[nodiscard]] static FrameworkInfo real_info(const std::string& name, const std::string& user,
                                               const std::string& principal,
                                               Duration failover_timeout);

  FrameworkSubscription() = default;
  // `id` and `accepted_roles` are the values of id() and accepted_roles() that the owner stored
  // earlier.
  explicit FrameworkSubscription(Options options, std::string id = {},
                                 std::vector<Text> accepted_roles = {});

  // Returns true if the owner must subscribe now, using info() and id(). The new subscription
  // replaces any existing subscription.
  [[nodiscard]] bool should_subscribe(const State& state, Time now);
  // Records the framework id that the master has assigned. It may be called after the subscription
  // has ended.
  void note_id(std::string id) { id_ = std::move(id); }
  void note_subscribed(std::string id);
  // Records that the master has refused or ended the subscription with `error`. Returns what the
  // owner must do next.
  [[nodiscard]] Refused note_refusal(const Error& error, Time now);
  // Records that a user has changed the services. The change may have removed the cause of a
  // refusal, so should_subscribe() tries again without delay.
  void note_change();
  // Records that the owner has ended the subscription. The framework continues to exist.
  void note_stopped() { info_ = nullptr; }
  // Forgets a framework that has ceased to exist. The next subscription creates a new framework.
  void forget();
  // Forgets a framework that someone else has removed, and returns the state to continue with. The
  // removal acts like `meseta down` for the services that have run in the framework, so their data
  // are kept.
  [[nodiscard]] State after_removal(State state);

  // Returns the FrameworkInfo of the current subscription, or null if there is no subscription.
  [[nodiscard]] const Ref<FrameworkInfo>& info() const { return info_; }
  // Returns the framework id, or an empty string if no framework exists.
  [[nodiscard]] const std::string& id() const { return id_; }
  // Returns the roles of the latest subscription that the master accepted.
  [[nodiscard]] const std::vector<Text>& accepted_roles() const { return accepted_roles_; }
  // Returns the error message of the master's latest refusal.
  [[nodiscard]] const std::string& refusal() const { return refusal_; }
  // Returns a message for users while the framework runs with its earlier roles because the master
  // has refused new roles. Otherwise returns an empty string.
  [[nodiscard]] std::string roles_problem() const;

 private:
  [[nodiscard]] std::vector<Text> needed_roles(const State& state) const;

  Options options_;
  std::string id_;
  std::vector<Text> accepted_roles_;
  bool removal_holds_ = false;
  Ref<FrameworkInfo> info_;
  Time retry_at_{INT64_MIN};
  std::vector<Text> refused_roles_;
  std::string refusal_;
};

}  // namespace meseta::services
