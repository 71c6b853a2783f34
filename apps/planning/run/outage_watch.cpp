#include "planning/run/outage_watch.hpp"

#include <algorithm>

#include "engine/base/int128.hpp"
#include "model/workload/load.hpp"

namespace meseta::planning {

OutageWatch::OutageWatch(const Scenario& scenario, const Census& census, Time start)
    : census_(census) {
  for (const FrameworkSpec& framework : scenario.frameworks) {
    for (std::uint32_t i = 0; i < framework.count; ++i) {
      const bool serves = framework.service && framework.service->instances > 0;
      service_of_.push_back(serves ? outages_.services() : SIZE_MAX);
      if (!serves) continue;
      outages_.add_service(framework.service->instances, start + framework.service->start);
    }
  }
}

std::optional<OutageWatch::Instance> OutageWatch::find(const Run& run) const {
  if (outages_.services() == 0) return {};
  const std::uint32_t* const framework = census_.find(run.framework);
  if (!run.starts || framework == nullptr || service_of_[*framework] == SIZE_MAX) return {};
  const std::size_t service = service_of_[*framework];
  const auto name = parse_number_name(run.task.name);
  // A framework that misbehaves launches other tasks, too.
  if (!name || name->task >= outages_.instances(service)) return {};
  return Instance{service, name->task};
}

void OutageWatch::launched(const Run& run, Time) {
  if (const auto one = find(run)) outages_.up(one->service, one->number, run.started);
}

void OutageWatch::gone(const Run& run, Time now) {
  const auto one = find(run);
  if (one) outages_.down(one->service, one->number, std::max(now, run.started));
}

Outage OutageWatch::of(std::uint32_t framework, Time end) const {
  const std::size_t service = service_of_[framework];
  return service == SIZE_MAX ? Outage{} : outages_.of(service, end);
}

std::uint32_t OutageWatch::instances(std::uint32_t framework) const {
  const std::size_t service = service_of_[framework];
  return service == SIZE_MAX ? 0 : outages_.instances(service);
}

Int128 OutageWatch::missing(std::uint32_t framework, Time now) const {
  const std::size_t service = service_of_[framework];
  return service == SIZE_MAX ? 0 : outages_.missing(service, now);
}

}  // namespace meseta::planning
