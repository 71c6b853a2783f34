// ScenarioComponents is the factory of a scenario's masters, agents and frameworks. Which component
// does a process of a scenario run?
//
// The answer depends on nothing but the scenario and the seed. So simulations, real runs and
// replays of a history create the same components.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "engine/agent/agent.hpp"
#include "engine/event/reports.hpp"
#include "engine/loop/replay.hpp"
#include "engine/master/master.hpp"
#include "engine/scheduler/driver.hpp"
#include "model/components/invariant_watch.hpp"
#include "model/components/policy_count.hpp"
#include "model/components/workloads.hpp"

namespace meseta {

// The component of one process. Exactly one of the three pointers is set, and shows what it is.
struct ProcessComponent {
  std::unique_ptr<Component> component;  // Owns what the pointers refer to.
  const Master* master = nullptr;
  const Agent* agent = nullptr;
  const Driver* driver = nullptr;
};

class ScenarioComponents : public ComponentFactory {
 public:
  // The scenario must be valid. It and the census must outlive this object.
  ScenarioComponents(const Scenario& scenario, std::uint64_t seed, Census& census);

  // Number of processes with this role.
  [[nodiscard]] std::uint32_t count(Boot::Role role) const;
  [[nodiscard]] ProcessComponent create(Boot::Role role, std::uint32_t index);
  std::unique_ptr<Component> make(const Boot& boot) override;

  [[nodiscard]] const MasterOptions& master() const { return master_options_; }
  [[nodiscard]] const Ref<AgentInfo>& agent(std::uint32_t index) const { return agents_[index]; }
  [[nodiscard]] const Ref<FrameworkInfo>& framework(std::uint32_t index) const {
    return frameworks_[index].info;
  }
  [[nodiscard]] const FrameworkSpec& spec(std::uint32_t index) const {
    return *frameworks_[index].spec;
  }
  // The policy of a framework. It outlives the framework's processes: a restarted process continues
  // with it. Null before the first process.
  [[nodiscard]] const SchedulerPolicy* policy(std::uint32_t index) const {
    return policies_[index].get();
  }
  // The tasks that the framework believes it has, also those that its policy does not know.
  [[nodiscard]] std::vector<Reconcile::Claim> claims(std::uint32_t index) const {
    return fronts_[index]->claims();
  }
  // The framework that runs the scenario's services and jobs, if there are any, and its state. That
  // is null before its first process.
  [[nodiscard]] std::optional<std::uint32_t> services_index() const;
  [[nodiscard]] const services::State* services() const;
  // Resources of all agents together.
  [[nodiscard]] const Quantities& total() const { return total_; }

  // Whether jobs wait for jobs. Then, after each event, a backend posts wake_alarm() to the
  // frameworks of take_unaware() that are up.
  [[nodiscard]] bool chained() const { return chains_ != nullptr; }
  [[nodiscard]] std::vector<std::uint32_t> take_unaware();
  [[nodiscard]] static Alarm wake_alarm() {
    return {static_cast<std::uint32_t>(Driver::AlarmKind::Policy)};
  }

  // Gets each invariant that a custom policy violates. Without it, the first are kept in
  // violations().
  using OnViolation = std::function<void(std::uint32_t framework, const std::string& what)>;
  void on_violation(OnViolation report) { on_violation_ = std::move(report); }
  [[nodiscard]] const std::vector<std::string>& violations() const { return violations_; }

  // The drivers that are created from now on reconcile only after a subscription.
  void leave_out_reconciliation() { reconciles_ = false; }

  [[deprecated("use create")]] [[nodiscard]] ProcessComponent play(Boot::Role role,
                                                                   std::uint32_t index) {
    return create(role, index);
  }

 private:
  struct Framework {
    const FrameworkSpec* spec;
    Ref<FrameworkInfo> info;
  };

  // The policy that the driver of a framework calls. A backend may return a wrapper of `policy`,
  // for example one that misbehaves.
  virtual std::shared_ptr<SchedulerPolicy> front(std::uint32_t /*framework*/,
                                                 std::shared_ptr<SchedulerPolicy> policy) {
    return policy;
  }

  void add_agents(const AgentClass& agent_class);
  void add_frameworks(const FrameworkSpec& framework);
  void watch_custom_policy(std::uint32_t index);

  const Scenario& scenario_;
  Choices choices_;
  Census& census_;
  AgentClasses classes_;  // Shared by all policies.
  MasterOptions master_options_;
  std::vector<Ref<AgentInfo>> agents_;
  std::vector<Framework> frameworks_;
  std::vector<std::shared_ptr<SchedulerPolicy>> policies_;  // By framework.
  std::vector<std::shared_ptr<SchedulerPolicy>> fronts_;    // By framework, see front().
  std::vector<std::shared_ptr<PolicyCount>> counts_;      // By framework; of custom policies only.
  std::vector<std::shared_ptr<InvariantWatch>> watches_;  // By framework; of custom policies only.
  OnViolation on_violation_;
  std::vector<std::string> violations_;
  Quantities total_;
  JobChains* chains_ = nullptr;  // The census owns them.
  bool reconciles_ = true;
};

MasterOptions master_options(const PolicySpec& policy);

using Cast [[deprecated("use ScenarioComponents")]] = ScenarioComponents;
using Actor [[deprecated("use ProcessComponent")]] = ProcessComponent;

}  // namespace meseta
