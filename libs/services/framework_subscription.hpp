// FrameworkSubscription decides when the framework of services subscribes, with which roles, and
// what follows when the master refuses it. Its owner does the subscribing, and stores id() and
// accepted_roles().
//
//     none --next()--> asked --note_subscribed()--> accepted --next()--> asked, with more roles
//      ^                 |                             |
//      +-----------------+-----------------------------+  note_refusal(), note_stopped(), forget()
//
//   1. A subscription is replaced only if the services need a role or GPUs that it does not have.
//   2. It is not replaced before the framework has an id, as that would make a second framework.
//   3. If new roles are refused, it returns to the accepted ones until the next change. So the
//      other services are still watched.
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
    FrameworkInfo info;    // Its roles and its capability for GPUs are replaced.
    Duration retry_pause;  // After a refusal that other roles cannot avoid.
    // A removal of the framework ends the services also if it happened before this object was made.
    // Otherwise they start again in a new framework.
    bool earlier_removal_holds = false;
  };

  enum class Refused : std::uint8_t {
    Retry,     // next() says when, and how.
    Replaced,  // The same, but another scheduler has the framework, and a retry takes it back.
    Removed,   // The framework and its tasks are gone. after_removal() must follow.
  };

  // What the frameworks of services have in common on a real cluster.
  [[nodiscard]] static FrameworkInfo real_info(const std::string& name, const std::string& user,
                                               const std::string& principal,
                                               Duration failover_timeout);

  FrameworkSubscription() = default;
  // `id` and `accepted_roles` are the stored ones.
  explicit FrameworkSubscription(Options options, std::string id = {},
                                 std::vector<Text> accepted_roles = {});

  // Whether the owner must subscribe now, with info() and id(), in place of any subscription.
  [[nodiscard]] bool next(const State& state, Time now);
  // The master has assigned this id. The subscription may have ended since.
  void note_id(std::string id) { id_ = std::move(id); }
  void note_subscribed(std::string id);
  // The subscription has ended.
  [[nodiscard]] Refused note_refusal(const Error& error, Time now);
  // A user has changed the services, and may have removed the cause of a refusal.
  void note_change();
  // The owner has ended the subscription. The framework stays.
  void note_stopped() { info_ = nullptr; }
  // The framework does not exist any more. The next subscription makes a new one.
  void forget();
  // As forget(), for a framework that others have removed. That is `down` for the services that
  // have run in it, and their data stay. Returns the state to go on with.
  [[nodiscard]] State after_removal(State state);

  [[nodiscard]] const Ref<FrameworkInfo>& info() const { return info_; }  // Null: no subscription.
  [[nodiscard]] const std::string& id() const { return id_; }             // Empty: no framework.
  // Those of the latest subscription that was accepted.
  [[nodiscard]] const std::vector<Text>& accepted_roles() const { return accepted_roles_; }
  [[nodiscard]] const std::string& refusal() const { return refusal_; }  // The latest one.
  // For users, while invariant 3 applies. Otherwise it is empty.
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
