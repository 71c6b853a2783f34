#include "backends/sim/checkers/shortfall_meter.hpp"

#include <algorithm>
#include <utility>

#include "services/state.hpp"

namespace meseta {

void ShortfallMeter::Course::close(Time now) {
  if (short_since == kTimeMax) return;
  const Duration lasted = now - std::exchange(short_since, kTimeMax);
  total = total + lasted;
  longest = std::max(longest, lasted);
}

void ShortfallMeter::count(const Run& run, int change, Time now) {
  const std::string name = services::service_of(run.task.name);
  if (!run.starts || name.empty() || services::instance_of(run.task.name) != run.task.name) return;
  const services::Service* const service = cast_.services()->find(name);
  if (service != nullptr && service->terms.job) return;
  Course& course = courses_[name];
  course.running += change;
  if (service == nullptr || course.running >= service->terms.instances) {
    course.was_complete = course.was_complete || service != nullptr;
    course.close(now);
  } else if (course.was_complete && change < 0) {
    course.short_since = std::min(course.short_since, now);
  }
}

std::vector<Shortfall> ShortfallMeter::shortfalls(Time now) const {
  std::vector<Shortfall> all;
  for (auto [name, course] : courses_) {
    const services::Service* const service = cast_.services()->find(name);
    // The number can fall to what runs, without a launch or an end.
    if (service != nullptr && course.running < service->terms.instances) course.close(now);
    if (course.was_complete) all.push_back({name, course.total, course.longest});
  }
  return all;
}

}  // namespace meseta
