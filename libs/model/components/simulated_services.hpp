// SimulatedServices is the services::Host of a simulated scenario. Tasks follow a script instead of
// running programs, and the scenario's list of changes replaces the commands of a user.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>

#include "services/policy.hpp"

namespace meseta {

namespace services {
class FrameworkSubscription;
}

class ScenarioComponents;
class SimulatedTeam;

class SimulatedServices final : public services::Host {
 public:
  // `changes` must be ordered by time, and must outlive this object.
  explicit SimulatedServices(std::span<const services::Change> changes, bool preemption = false,
                             services::AgentTimeouts timeouts = {});

  // The executor name of the framework messages that carry a DataAnswer to the scheduler. The
  // answers travel as framework messages so that the history records them.
  static constexpr const char* kDataAnswer = "meseta.data";

  // Returns the host of the scenario's services. A process of the services framework must already
  // have been created.
  [[nodiscard]] static SimulatedServices& of(const ScenarioComponents& cast);
  [[nodiscard]] SimulatedTeam& team() { return *team_; }

  // Returns the FrameworkInfo with which a new process of the framework subscribes. It is
  // `base_info` plus the roles and capabilities that the services need. The first call must come
  // before the scenario's first change is applied.
  [[nodiscard]] Ref<FrameworkInfo> subscription_info(const FrameworkInfo& base_info,
                                                     const services::State& state);
  void note_subscribed(FrameworkId id);

  [[nodiscard]] Text payload(const services::Service& service, const services::TaskSpec& task,
                             const services::Instance& instance) override;
  [[nodiscard]] Time make_changes(services::State& state, Time now) override;
  [[nodiscard]] bool master_preempts() const override { return preemption_; }
  [[nodiscard]] services::AgentTimeouts agent_timeouts() const override { return timeouts_; }
  [[nodiscard]] services::Owner owner() const override;
  [[nodiscard]] services::Payloads payloads(const services::InstanceFacts& facts) override;
  [[nodiscard]] bool refill(const services::InstanceFacts&, std::uint64_t) override { return true; }
  [[nodiscard]] bool is_routed(const services::NetworkEntry& entry) override;

  // Starts to track routes, with no entry routed yet. Call this for each new scheduler process that
  // will receive the notifications of route_news.hpp through on_route_update().
  void track_routes() { routed_.emplace(); }
  void on_route_update(std::uint64_t update);

  using Orders = std::function<void(AgentId, const services::DataOrder&)>;
  void on_order(Orders send) { orders_ = std::move(send); }
  void send(AgentId agent, const services::DataOrder& order) override {
    if (orders_) orders_(agent, order);
  }

 private:
  std::span<const services::Change> remaining_changes_;
  bool preemption_;
  services::AgentTimeouts timeouts_;
  Time start_ = kTimeMax;
  std::string namespace_;
  std::shared_ptr<SimulatedTeam> team_;
  // The subscription state, which is kept across restarts of the framework's process.
  std::shared_ptr<services::FrameworkSubscription> subscription_;
  std::optional<std::set<std::uint64_t>> routed_;
  Orders orders_;
};

}  // namespace meseta
