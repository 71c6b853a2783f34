// custom_policies.hpp is how a policy of your own becomes a framework in scenarios.
//
// Add it in main(), under a name:
//
//     int main(int argc, char** argv) {
//       meseta::add_policy("jobs", [](meseta::Parameters& given) {
//         return std::make_unique<Jobs>(given.integer("per_agent", {.preset = 4, .min = 1}));
//       });
//       return meseta::cli::run_meseta(argc, argv);
//     }
//
// and use the name in a scenario: `frameworks: [{name: etl, policy: jobs}]`. All commands that
// simulate know it then. docs/frameworks/policies.md has complete examples. There are three kinds:
//
//     SchedulerPolicy   brings its own tasks, and makes all calls itself
//     TaskPolicy        places the tasks of the framework's `batch`, `service` or `trace`
//     JobPolicy         orders the parallel jobs of the framework's `trace`
//
// Each framework has an object of its own. The object outlives the process of the framework, as if
// it kept its state in a database. State that is lost with the process must be cleared in
// started(). Equal calls must have equal effects: use no clock, no random numbers without a fixed
// seed, and no order of addresses.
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

// The name must be valid in scenarios, see is_name(), and not be in use.
void add_policy(const std::string& name, MakePolicy make);
void add_policy(const std::string& name, MakeWithParameters<SchedulerPolicy> make);
void add_policy(const std::string& name, MakeWithParameters<TaskPolicy> make);
void add_policy(const std::string& name, MakeWithParameters<JobPolicy> make);

// The names that were added, sorted.
[[nodiscard]] std::vector<std::string> custom_policies();

using CustomPolicy = std::variant<std::monostate, std::unique_ptr<SchedulerPolicy>,
                                  std::unique_ptr<TaskPolicy>, std::unique_ptr<JobPolicy>>;

// The first alternative if there is no policy of this name.
[[nodiscard]] CustomPolicy make_policy_with(const std::string& name, Parameters& parameters);

// With the presets of its parameters. Null if there is no SchedulerPolicy of this name.
[[nodiscard]] std::unique_ptr<SchedulerPolicy> make_custom_policy(const std::string& name);

}  // namespace meseta
