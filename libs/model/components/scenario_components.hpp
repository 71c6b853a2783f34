// ScenarioComponents is the factory for a scenario's masters, agents and frameworks. It creates the
// engine component that each process of the scenario runs.
//
// The components depend only on the scenario and the seed. Simulations, real runs and history
// replays therefore create identical components.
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

// The engine component that one process runs. Exactly one of `master`, `agent` and `driver` is not
// null, depending on the type of the component.
struct ProcessComponent {
  std::unique_ptr<Component> component;  // Owns the object to which the pointers below refer.
  const Master* master = nullptr;
  const Agent* agent = nullptr;
  const Driver* driver = nullptr;
};

class ScenarioComponents : public ComponentFactory {
 public:
  // The scenario must be valid. The scenario and the census must outlive this object.
  ScenarioComponents(const Scenario& scenario, std::uint64_t seed, Census& census);

  // Returns the number of masters, agents or schedulers in the scenario, depending on `role`.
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
  // Returns the policy of the framework with this index, or null if no process of the framework has
  // been created yet. The policy outlives the framework's processes, so a restarted process
  // continues with the same policy object.
  [[nodiscard]] const SchedulerPolicy* policy(std::uint32_t index) const {
    return policies_[index].get();
  }
  // Returns the tasks that the framework believes it has. This includes tasks that are known only
  // to the wrapper from wrap_policy(), and not to the policy itself.
  [[nodiscard]] std::vector<Reconcile::Claim> claims(std::uint32_t index) const {
    return fronts_[index]->claims();
  }
  // Returns the index of the framework that runs the scenario's services and jobs, or nullopt if
  // the scenario has no services or jobs.
  [[nodiscard]] std::optional<std::uint32_t> services_index() const;
  // Returns the state of the scenario's services and jobs. Returns null if there are none, or if no
  // process of their framework has been created yet.
  [[nodiscard]] const services::State* services() const;
  // Returns the total resources of all agents.
  [[nodiscard]] const Quantities& total() const { return total_; }

  // Returns true if some jobs depend on other jobs. In that case, after each event, the backend
  // must post wake_alarm() to each running framework that take_frameworks_to_wake() returns.
  [[nodiscard]] bool has_job_chains() const { return chains_ != nullptr; }
  [[nodiscard]] std::vector<std::uint32_t> take_frameworks_to_wake();
  [[nodiscard]] static Alarm wake_alarm() {
    return {static_cast<std::uint32_t>(Driver::AlarmKind::Policy)};
  }

  // A callback that receives each invariant violation of a custom policy. If no callback is set,
  // the first 100 violations are kept in violations().
  using OnViolation = std::function<void(std::uint32_t framework, const std::string& what)>;
  void on_violation(OnViolation report) { on_violation_ = std::move(report); }
  [[nodiscard]] const std::vector<std::string>& violations() const { return violations_; }

  // Disables periodic reconciliation for the drivers that are created after this call. Those
  // drivers reconcile only after they subscribe.
  void disable_reconciliation() { reconciles_ = false; }

  [[deprecated("use create")]] [[nodiscard]] ProcessComponent play(Boot::Role role,
                                                                   std::uint32_t index) {
    return create(role, index);
  }

 private:
  struct Framework {
    const FrameworkSpec* spec;
    Ref<FrameworkInfo> info;
  };

  // Returns the policy that the framework's driver calls, by default `policy` itself. A backend may
  // override this to return a wrapper around `policy`, for example to inject misbehavior.
  virtual std::shared_ptr<SchedulerPolicy> wrap_policy(std::uint32_t /*framework*/,
                                                       std::shared_ptr<SchedulerPolicy> policy) {
    return policy;
  }

  void add_agents(const AgentClass& agent_class);
  void add_frameworks(const FrameworkSpec& framework);
  void watch_custom_policy(std::uint32_t index);

  const Scenario& scenario_;
  Choices choices_;
  Census& census_;
  AgentClasses classes_;  // The scenario's agent classes, which all policies share.
  MasterOptions master_options_;
  std::vector<Ref<AgentInfo>> agents_;
  std::vector<Framework> frameworks_;
  // The policy of each framework, by framework index.
  std::vector<std::shared_ptr<SchedulerPolicy>> policies_;
  // The result of wrap_policy() for each framework, by framework index.
  std::vector<std::shared_ptr<SchedulerPolicy>> fronts_;
  // The task counter of each framework, by framework index. It is null unless the framework has a
  // custom policy that does not count its own tasks.
  std::vector<std::shared_ptr<PolicyCount>> counts_;
  // The invariant checker of each framework, by framework index. It is null unless the framework
  // has a custom policy with invariants.
  std::vector<std::shared_ptr<InvariantWatch>> watches_;
  OnViolation on_violation_;
  std::vector<std::string> violations_;
  Quantities total_;
  // The dependencies between jobs, or null if there are none. The census owns the object.
  JobChains* chains_ = nullptr;
  bool reconciles_ = true;
};

MasterOptions master_options(const PolicySpec& policy);

using Cast [[deprecated("use ScenarioComponents")]] = ScenarioComponents;
using Actor [[deprecated("use ProcessComponent")]] = ProcessComponent;

}  // namespace meseta
