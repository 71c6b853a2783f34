// custom_policies.hpp registers your own scheduling policies, so that scenarios can use them as
// frameworks.
//
// Register the policy under a name in main():
//
//     int main(int argc, char** argv) {
//       meseta::add_policy("jobs", [](meseta::Parameters& given) {
//         return std::make_unique<Jobs>(given.integer("per_agent", {.preset = 4, .min = 1}));
//       });
//       return meseta::cli::run_meseta(argc, argv);
//     }
//
// Then use the name in a scenario: `frameworks: [{name: etl, policy: jobs}]`. The policy is
// available in all commands that simulate. docs/frameworks/policies.md has complete examples. There
// are three kinds of policy:
//
//     SchedulerPolicy   creates its own tasks, and makes all calls to the master itself
//     TaskPolicy        places the tasks of the framework's `batch`, `service` or `trace`
//     JobPolicy         orders the parallel jobs of the framework's `trace`
//
// Each framework gets its own policy object. The object survives restarts of the framework's
// process, as if it kept its state in a database. State that a real process would lose in a restart
// must be cleared in started(). The policy must be deterministic: it must not read a clock, use
// random numbers without a fixed seed, or depend on the order of memory addresses.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <variant>
#include <vector>

#include "engine/scheduler/policy.hpp"
#include "model/workload/job_policy.hpp"
#include "model/workload/parameters.hpp"
#include "model/workload/task_policy.hpp"

namespace meseta {

using MakePolicy = std::function<std::unique_ptr<SchedulerPolicy>()>;
template <class Kind>
using MakeWithParameters = std::function<std::unique_ptr<Kind>(Parameters&)>;

// Registers a policy under `name`. The name must be valid in scenarios (see is_name()) and must not
// be registered already.
void add_policy(const std::string& name, MakePolicy make);
void add_policy(const std::string& name, MakeWithParameters<SchedulerPolicy> make);
void add_policy(const std::string& name, MakeWithParameters<TaskPolicy> make);
void add_policy(const std::string& name, MakeWithParameters<JobPolicy> make);

// Returns the names of all registered policies, sorted.
[[nodiscard]] std::vector<std::string> custom_policies();

using CustomPolicy = std::variant<std::monostate, std::unique_ptr<SchedulerPolicy>,
                                  std::unique_ptr<TaskPolicy>, std::unique_ptr<JobPolicy>>;

// Creates the policy called `name` with the given parameters. Returns std::monostate if there is no
// such policy.
[[nodiscard]] CustomPolicy make_policy_with(const std::string& name, Parameters& parameters);

// Creates the policy called `name` with the default values of its parameters. Returns null if there
// is no SchedulerPolicy with this name.
[[nodiscard]] std::unique_ptr<SchedulerPolicy> make_custom_policy(const std::string& name);

}  // namespace meseta
