// SimulatedServices is the host of the services policy in a scenario: tasks follow a script, and
// the changes of the scenario take the place of a user.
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
  // `changes` are ordered by time, and must outlive this.
  explicit SimulatedServices(std::span<const services::Change> changes, bool preemption = false,
                             services::AgentTimeouts timeouts = {});

  // A DataAnswer reaches the scheduler as a framework message of this executor, so a history has
  // it.
  static constexpr const char* kDataAnswer = "meseta.data";

  // The framework of the services must have run.
  [[nodiscard]] static SimulatedServices& of(const ScenarioComponents& cast);
  [[nodiscard]] SimulatedTeam& team() { return *team_; }

  // The info with which a new process of the framework subscribes: `terms`, with the roles and the
  // capabilities that the services need. The first call comes before the first change.
  [[nodiscard]] Ref<FrameworkInfo> subscription_info(const FrameworkInfo& terms,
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

  // See route_news.hpp. The first is for each new process that will hear them.
  void await_routes() { routed_.emplace(); }
  void hear_of_route(std::uint64_t news);

  using Orders = std::function<void(AgentId, const services::DataOrder&)>;
  void on_order(Orders send) { orders_ = std::move(send); }
  void send(AgentId agent, const services::DataOrder& order) override {
    if (orders_) orders_(agent, order);
  }

 private:
  std::span<const services::Change> left_;
  bool preemption_;
  services::AgentTimeouts timeouts_;
  Time start_ = kTimeMax;
  std::string space_;
  std::shared_ptr<SimulatedTeam> team_;
  std::shared_ptr<services::FrameworkSubscription> subscription_;  // It outlives the processes.
  std::optional<std::set<std::uint64_t>> routed_;
  Orders orders_;
};

}  // namespace meseta
