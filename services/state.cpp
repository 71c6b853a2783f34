#include "services/state.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "engine/resources/text_form.hpp"

namespace meseta::services {

void Backoff::fail(const Terms& terms, Time now) {
  if (now < until_) return;  // Instances that fail together count once.
  const bool recovered = delay_ == Duration{} || now - until_ > terms.backoff_max * 2;
  delay_ = std::min(recovered ? terms.backoff : delay_ * 2, terms.backoff_max);
  until_ = now + delay_;
}

Instance* Service::find(const Text& task) {
  // Most updates are about the latest launches.
  const auto found = std::find_if(instances.rbegin(), instances.rend(),
                                  [&](const Instance& one) { return one.task == task; });
  return found == instances.rend() ? nullptr : &*found;
}

void Service::aim_at(Version version) {
  target = std::move(version);
  stage = Stage::Waiting;
  failures = 0;
  undone = 0;
  failure.clear();
  pull_warning.clear();
  preemption.clear();
  lost_run = {};
  backoff = {};
  asked = false;
}

const Service* State::find(std::string_view name) const {
  const auto found =
      std::partition_point(services.begin(), services.end(),
                           [&](const Service& service) { return service.name < name; });
  return found != services.end() && found->name == name ? &*found : nullptr;
}

Service* State::find(std::string_view name) {
  return const_cast<Service*>(std::as_const(*this).find(name));
}

const Service* State::awaited_by(const Service& service) const {
  for (const std::string& name : service.terms.depends_on) {
    const Service* const other = find(name);
    if (other != nullptr && other->stage != Service::Stage::Done) return other;
  }
  return nullptr;
}

std::vector<Text> State::roles() const {
  std::set<Text> roles;
  for (const Service& service : services) {
    if (service.removed) continue;
    roles.emplace(service.target.task.role);
    if (service.stable) roles.emplace(service.stable->task.role);
  }
  return {roles.begin(), roles.end()};
}

bool State::needs_gpus() const {
  const auto needs = [](const Version& version) {
    return parse_resources(version.task.resources).value_or(Resources()).gpus() > Quantity{};
  };
  return std::any_of(services.begin(), services.end(), [&](const Service& service) {
    return needs(service.target) || (service.stable && needs(*service.stable));
  });
}

}  // namespace meseta::services
