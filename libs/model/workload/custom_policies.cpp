#include "model/workload/custom_policies.hpp"

#include <map>
#include <utility>

#include "engine/base/check.hpp"
#include "model/workload/volume_churn.hpp"

namespace meseta {

namespace {

using MakeAnyPolicy = std::function<CustomPolicy(Parameters&)>;

std::map<std::string, MakeAnyPolicy>& policies_by_name() {
  static std::map<std::string, MakeAnyPolicy> policies;
  return policies;
}

void add_any_policy(const std::string& name, MakeAnyPolicy make) {
  const bool is_new = policies_by_name().emplace(name, std::move(make)).second;
  CHECK(is_new);
}

}  // namespace

void add_policy(const std::string& name, MakePolicy make) {
  add_any_policy(name, [make = std::move(make)](Parameters&) { return make(); });
}

void add_policy(const std::string& name, MakeWithParameters<SchedulerPolicy> make) {
  add_any_policy(name, std::move(make));
}

void add_policy(const std::string& name, MakeWithParameters<TaskPolicy> make) {
  add_any_policy(name, std::move(make));
}

void add_policy(const std::string& name, MakeWithParameters<JobPolicy> make) {
  add_any_policy(name, std::move(make));
}

std::vector<std::string> custom_policies() {
  std::vector<std::string> names;
  for (const auto& [name, make] : policies_by_name()) names.push_back(name);
  return names;
}

CustomPolicy make_policy_with(const std::string& name, Parameters& parameters) {
  const auto known = policies_by_name().find(name);
  if (known != policies_by_name().end()) return known->second(parameters);
  if (name == VolumeChurn::kName) return std::make_unique<VolumeChurn>(parameters);
  return {};
}

std::unique_ptr<SchedulerPolicy> make_custom_policy(const std::string& name) {
  Parameters none;
  CustomPolicy custom = make_policy_with(name, none);
  auto* const policy = std::get_if<std::unique_ptr<SchedulerPolicy>>(&custom);
  return policy == nullptr ? nullptr : std::move(*policy);
}

}  // namespace meseta
