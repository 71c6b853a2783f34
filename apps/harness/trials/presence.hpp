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

  void called(const Connection& from, const Body& call, Fate fate) override {
    uses_v0_ = from.v0;
    if (call.is<Teardown>()) torn_down_ = true;
    next_.called(from, call, fate);
  }
  void refused(unsigned status, std::string_view why) override {
    refusal_ = std::to_string(status).append(" ").append(why.substr(0, kRefusalBytesMax));
    next_.refused(status, why);
  }
  void told(const Connection& to, const Body& event, Fate fate) override {
    if (event.is<Subscribed>() && fate == Fate::Arrives) {
      open_.insert(to.number);
      ++subscriptions_;
      torn_down_ = false;
    } else if (event.is<FrameworkError>()) {
      refusal_ = event.as<FrameworkError>().message.view().substr(0, kRefusalBytesMax);
    }
    next_.told(to, event, fate);
  }
  void disconnected(const Connection& connection) override {
    open_.erase(connection.number);
    next_.disconnected(connection);
  }
  void task_is(const Task& task, TaskState state) override { next_.task_is(task, state); }
  void happened(std::string_view what, std::string_view hostname) override {
    next_.happened(what, hostname);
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
