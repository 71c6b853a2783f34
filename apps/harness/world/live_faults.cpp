#include "harness/world/live_faults.hpp"

#include <string>

#include "backends/sim/faults/victims.hpp"
#include "engine/resources/text_cursor.hpp"
#include "model/scenario/fault_size.hpp"

namespace meseta::harness {

namespace {

constexpr Duration kInjectedSpanMax = days(3650);
constexpr std::size_t kVictimsNamedMax = 16;

// Returns what is wrong with the fault's kind, times or size, or an empty string if they are valid.
std::string settings_problem(const FaultSpec& fault, const FaultKind& kind) {
  if (kind.of == FaultKind::Of::Frameworks) {
    return "cannot be added while the cluster runs; list it under 'faults' in the scenario";
  }
  if (kind.heals == FaultKind::Heals::AtOnce && fault.heal)
    return "ends immediately and does not take a 'for'";
  if (kind.heals == FaultKind::Heals::Certainly && !fault.heal)
    return "needs a duration; give it a 'for'";
  for (const Duration span : {fault.at, fault.heal.value_or(Duration{})}) {
    if (span < Duration{} || span > kInjectedSpanMax) return "needs times from 0 to 3650 days";
  }
  if (kind.size_min <= fault.size && fault.size <= kind.size_max) return "";
  if (kind.unit == FaultKind::Unit::None) return "does not take a size";
  return "needs a size from " + print_fault_size(kind, kind.size_min) + " to " +
         print_fault_size(kind, kind.size_max);
}

std::string target_problem(const FaultSpec& fault, const FaultKind& kind, const Scenario& scenario,
                           const Topology& topology) {
  int targets = 0;
  std::string name;
  for (const std::string* const target :
       {&fault.domain, &fault.agents, &fault.framework, &fault.master}) {
    targets += target->empty() ? 0 : 1;
    name += *target;
  }
  if (targets != 1) return "needs exactly one of domain, agents, framework, master";
  if (fault.master.empty()) {
    const bool agents = fault.framework.empty();
    const std::string noun = agents ? "agents" : "simulated frameworks";
    if (!kind.hits(agents ? FaultKind::Agents : FaultKind::Frameworks)) return "cannot hit " + noun;
    if (!victims_of(fault, scenario, topology).indices.empty()) return "";
    return "matches no " + noun + " for " + quote_input(name);
  }
  if (!kind.hits(FaultKind::Masters)) return "cannot hit masters";
  bool known = name == FaultSpec::kLeader || name == FaultSpec::kAllMasters;
  for (std::uint32_t i = 0; i < scenario.policy.masters; ++i)
    known = known || name == std::to_string(i);
  return known ? "" : "names the unknown master " + quote_input(name);
}

}  // namespace

Result<void> check_injection(const FaultSpec& fault, const Scenario& scenario,
                             const Topology& topology) {
  const FaultKind& kind = fault_kind(fault.kind);
  std::string wrong = settings_problem(fault, kind);
  if (wrong.empty()) wrong = target_problem(fault, kind, scenario, topology);
  if (wrong.empty()) return {};
  return refuse("a fault of kind '" + std::string(kind.name) + "' " + wrong);
}

void report_fault(FrameworkObserver& framework_observer, const ScenarioComponents& cast,
                  const Fault& fault, bool begins) {
  const std::string what = "the fault '" + std::string(fault_kind(fault.kind).name) +
                           (begins ? "' hits " : "' ends for ");
  if (fault.role != Boot::Role::Master && fault.victims.size() > kVictimsNamedMax) {
    const char* const noun = fault.role == Boot::Role::Agent ? " agents" : " frameworks";
    return framework_observer.on_fault(what + std::to_string(fault.victims.size()) + noun, "");
  }
  if (fault.victims.empty() && begins)
    framework_observer.on_fault(what + "nothing, as there is no leader", "");
  for (const std::uint32_t victim : fault.victims) {
    if (fault.role == Boot::Role::Agent) {
      const Text& hostname = cast.agent(victim)->hostname;
      framework_observer.on_fault(what + "agent " + hostname.str(), hostname.view());
    } else if (fault.role == Boot::Role::Master) {
      framework_observer.on_fault(what + "master " + std::to_string(victim), "");
    } else {
      framework_observer.on_fault(what + "framework " + cast.framework(victim)->name.str(), "");
    }
  }
}

}  // namespace meseta::harness
