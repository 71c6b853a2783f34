// Presence is a FrameworkObserver that tracks whether the framework is subscribed. It forwards each
// notification to another observer.
#pragma once

#include <cstdint>
#include <set>
#include <string>

#include "engine/event/calls.hpp"
#include "engine/event/scheduler_events.hpp"
#include "harness/observer/framework_observer.hpp"

namespace meseta::harness {

class Presence final : public FrameworkObserver {
 public:
  explicit Presence(FrameworkObserver& next) : next_(next) {}

  [[nodiscard]] bool connected() const { return !open_.empty(); }
  [[nodiscard]] std::uint64_t subscriptions() const { return subscriptions_; }
  [[nodiscard]] bool uses_v0() const { return uses_v0_; }
  // Returns true if the framework has called TEARDOWN since its latest subscription.
  [[nodiscard]] bool torn_down() const { return torn_down_; }
  [[nodiscard]] const std::string& last_refusal() const { return refusal_; }

  void on_call(const Connection& from, const Body& call, Fate fate) override {
    uses_v0_ = from.v0;
    if (call.is<Teardown>()) torn_down_ = true;
    next_.on_call(from, call, fate);
  }
  void on_refusal(unsigned status, std::string_view why) override {
    refusal_ = std::to_string(status).append(" ").append(why.substr(0, kRefusalBytesMax));
    next_.on_refusal(status, why);
  }
  void on_event(const Connection& to, const Body& event, Fate fate) override {
    if (event.is<Subscribed>() && fate == Fate::Arrives) {
      open_.insert(to.number);
      ++subscriptions_;
      torn_down_ = false;
    } else if (event.is<FrameworkError>()) {
      refusal_ = event.as<FrameworkError>().message.view().substr(0, kRefusalBytesMax);
    }
    next_.on_event(to, event, fate);
  }
  void on_disconnect(const Connection& connection) override {
    open_.erase(connection.number);
    next_.on_disconnect(connection);
  }
  void on_task_state(const Task& task, TaskState state) override {
    next_.on_task_state(task, state);
  }
  void on_fault(std::string_view what, std::string_view hostname) override {
    next_.on_fault(what, hostname);
  }

 private:
  static constexpr std::size_t kRefusalBytesMax = 500;

  FrameworkObserver& next_;
  std::set<std::uint64_t> open_;
  std::uint64_t subscriptions_ = 0;
  bool uses_v0_ = false;
  bool torn_down_ = false;
  std::string refusal_;
};

}  // namespace meseta::harness
