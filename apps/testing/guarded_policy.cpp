#include "testing/guarded_policy.hpp"

#include <cstdint>
#include <exception>
#include <span>
#include <vector>

#include "model/workload/invariants.hpp"
#include "testing/story_writer.hpp"

namespace meseta::test {

namespace {

constexpr std::uint32_t kWakeupsMax = 100'000;

// This class must override every callback of SchedulerPolicy. Otherwise a replay, which calls the
// policy directly, would differ from the test. Only prefetch() is omitted, because it does not
// affect results.
class GuardedPolicy final : public SchedulerPolicy, public Invariants {
 public:
  GuardedPolicy(SchedulerPolicy& policy, StoryWriter& story, std::optional<std::string>& exception)
      : policy_(policy),
        invariants_(dynamic_cast<const Invariants*>(&policy)),
        story_(story),
        exception_(exception) {}

  void started(Time now, Calls& calls) override {
    if (!exception_) story_.add("the framework's process starts");
    guard("started", [&] { policy_.started(now, calls); });
  }
  void subscribed(FrameworkId id, Time now, Calls& calls) override {
    if (!exception_) story_.add("the framework is subscribed");
    guard("subscribed", [&] { policy_.subscribed(id, now, calls); });
  }
  void disconnected(Time now, Calls& calls) override {
    if (!exception_) story_.add("the framework is disconnected");
    guard("disconnected", [&] { policy_.disconnected(now, calls); });
  }
  void refused(const Text& message, Time now, Calls& calls) override {
    if (!exception_) story_.add("the master refuses the framework: " + message.str());
    guard("refused", [&] { policy_.refused(message, now, calls); });
  }
  void update(const StatusUpdate& status, Time now, Calls& calls) override {
    if (!exception_) story_.add_update(status);
    guard("update", [&] { policy_.update(status, now, calls); });
  }
  void offered(std::span<const Offer> offers, Time now, Calls& calls) override {
    guard("offered", [&] { policy_.offered(offers, now, calls); });
  }
  void rescinded(std::span<const OfferId> offers, Time now, Calls& calls) override {
    guard("rescinded", [&] { policy_.rescinded(offers, now, calls); });
  }
  void inverse_offered(std::span<const InverseOffer> offers, Time now, Calls& calls) override {
    guard("inverse_offered", [&] { policy_.inverse_offered(offers, now, calls); });
  }
  void inverse_rescinded(std::span<const OfferId> offers, Time now, Calls& calls) override {
    guard("inverse_rescinded", [&] { policy_.inverse_rescinded(offers, now, calls); });
  }
  void operation_update(const OperationStatus& status, Time now, Calls& calls) override {
    guard("operation_update", [&] { policy_.operation_update(status, now, calls); });
  }
  void agent_failed(AgentId agent, Time now, Calls& calls) override {
    guard("agent_failed", [&] { policy_.agent_failed(agent, now, calls); });
  }
  void executor_failed(const ExecutorFailure& failure, Time now, Calls& calls) override {
    guard("executor_failed", [&] { policy_.executor_failed(failure, now, calls); });
  }
  void calls_queued(const CallsQueued& warning, Time now, Calls& calls) override {
    guard("calls_queued", [&] { policy_.calls_queued(warning, now, calls); });
  }
  void woken(Time now, Calls& calls) override {
    wakeups_ = now == woken_at_ ? wakeups_ + 1 : 0;
    woken_at_ = now;
    if (wakeups_ == kWakeupsMax && !exception_) {
      exception_ =
          "woken() keeps asking to be woken at the current time, so the clock cannot advance";
      story_.add(*exception_);
    }
    guard("woken", [&] { policy_.woken(now, calls); });
  }
  void allotted(const Allotted& answer, Time now, Calls& calls) override {
    guard("allotted", [&] { policy_.allotted(answer, now, calls); });
  }
  void allotment_preempted(const AllotmentPreempted& message, Time now, Calls& calls) override {
    guard("allotment_preempted", [&] { policy_.allotment_preempted(message, now, calls); });
  }

  [[nodiscard]] std::vector<Reconcile::Claim> claims() const override {
    std::vector<Reconcile::Claim> tasks;
    guard("claims", [&] { tasks = policy_.claims(); });
    return tasks;
  }
  [[nodiscard]] std::string unsettled() const override {
    std::string text;
    guard("unsettled", [&] { text = policy_.unsettled(); });
    return text;
  }
  [[nodiscard]] std::string violated() const override {
    std::string text;
    if (invariants_ != nullptr) guard("violated", [&] { text = invariants_->violated(); });
    return text;
  }

 private:
  template <class Call>
  void guard(const char* function, Call call) const {
    if (exception_) return;
    try {
      return call();
    } catch (const std::exception& thrown) {
      exception_ = std::string(function) + "() threw an exception: " + thrown.what();
    } catch (...) {
      exception_ = std::string(function) +
                   "() threw something that is not a std::exception, as RC_ASSERT does";
    }
    story_.add(*exception_);
  }

  SchedulerPolicy& policy_;
  // The policy's invariants, or null if it does not derive from Invariants.
  const Invariants* invariants_;
  StoryWriter& story_;
  std::optional<std::string>& exception_;
  Time woken_at_;
  std::uint32_t wakeups_ = 0;  // The number of repeated calls of woken() at the time `woken_at_`.
};

}  // namespace

std::unique_ptr<SchedulerPolicy> guard_policy(SchedulerPolicy& policy, StoryWriter& story,
                                              std::optional<std::string>& exception) {
  return std::make_unique<GuardedPolicy>(policy, story, exception);
}

}  // namespace meseta::test
