#include "backends/sim/checkers/shortfall_meter.hpp"

#include <algorithm>
#include <utility>

#include "services/state.hpp"

namespace meseta {

namespace {

constexpr Duration kStartAllowance = minutes(1);

}  // namespace

void ShortfallMeter::Tally::close(Time now) {
  if (short_since == kTimeMax) return;
  const Duration lasted = std::max(now - std::exchange(short_since, kTimeMax), Duration{});
  total = total + lasted;
  longest = std::max(longest, lasted);
}

void ShortfallMeter::count(const Run& run, int change, Time now) {
  const std::string name = services::service_of(run.task.name);
  if (!run.starts || name.empty() || services::instance_of(run.task.name) != run.task.name) return;
  const services::Service* const service = cast_.services()->find(name);
  if (service != nullptr && service->terms.job) return;
  Tally& course = tallies_[name];
  course.running += change;
  if (service == nullptr || course.running >= service->terms.instances) {
    course.close(now);
  } else if (change < 0) {
    course.short_since = std::min(course.short_since, now);
  }
}

EventFilter ShortfallMeter::watched() const { return EventFilter::heard<Boot, Alarm>(); }

// Compares the counts again at each alarm of the framework, because the wanted number of instances
// can change then without any task starting or ending.
void ShortfallMeter::handled(const Handled& what, std::span<const Want>, Time now) {
  start_ = std::min(start_, now);
  const Event& event = what.event;
  if (event.body.is<Boot>() && event.as<Boot>().role == Boot::Role::Scheduler &&
      event.as<Boot>().index == cast_.services_index()) {
    node_ = what.target;
  }
  if (what.target != node_) return;
  for (const services::Service& service : cast_.services()->services) {
    if (service.terms.job) continue;
    Tally& course = tallies_[service.name];
    if (course.running < service.terms.instances) {
      course.short_since = std::min(course.short_since, std::max(now, start_ + kStartAllowance));
    } else {
      course.close(now);
    }
  }
}

std::vector<Shortfall> ShortfallMeter::shortfalls(Time now) const {
  std::vector<Shortfall> all;
  for (auto [name, course] : tallies_) {
    const services::Service* const service = cast_.services()->find(name);
    // An open period counts only if the service is still short. The wanted number may have dropped
    // to the running number without any task starting or ending.
    if (service != nullptr && course.running < service->terms.instances) course.close(now);
    all.push_back({name, course.total, course.longest});
  }
  return all;
}

}  // namespace meseta
