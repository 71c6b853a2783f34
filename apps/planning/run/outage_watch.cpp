#include "planning/run/outage_watch.hpp"

#include <algorithm>

#include "engine/base/int128.hpp"
#include "model/workload/load.hpp"
#include "model/workload/wants_tasks.hpp"

namespace meseta::planning {

OutageWatch::OutageWatch(const Scenario& scenario, const Census& census, Time start,
                         const ScenarioComponents* cast)
    : census_(census), start_(start) {
  for (const FrameworkSpec& framework : scenario.frameworks) {
    if (!framework.policy.empty() && !framework.runs_services()) components_ = cast;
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
  // Ignore tasks that are not instances of the service. A misbehaving framework can launch such
  // tasks.
  if (!name || name->task >= outages_.instances(service)) return {};
  return Instance{service, name->task};
}

std::uint32_t OutageWatch::wanted_by_policy(std::uint32_t framework) const {
  const auto* const wants = components_ == nullptr
                                ? nullptr
                                : dynamic_cast<const WantsTasks*>(components_->policy(framework));
  return wants == nullptr ? 0 : wants->wanted_tasks();
}

Headcount* OutageWatch::headcount_of(const Run& run) {
  if (components_ == nullptr || !run.starts) return nullptr;
  const std::uint32_t* const framework = census_.find(run.framework);
  if (framework == nullptr || wanted_by_policy(*framework) == 0) return nullptr;
  return &headcounts_[*framework];
}

void OutageWatch::launched(const Run& run, Time) {
  if (Headcount* const headcount = headcount_of(run)) headcount->up(run.started);
  if (const auto one = find(run)) outages_.up(one->service, one->number, run.started);
}

void OutageWatch::gone(const Run& run, Time now) {
  if (Headcount* const headcount = headcount_of(run)) headcount->down(std::max(now, run.started));
  const auto one = find(run);
  if (one) outages_.down(one->service, one->number, std::max(now, run.started));
}

Outage OutageWatch::of(std::uint32_t framework, Time end) const {
  if (const std::uint32_t wanted = wanted_by_policy(framework); wanted > 0) {
    const auto found = headcounts_.find(framework);
    Headcount headcount = found == headcounts_.end() ? Headcount{} : found->second;
    headcount.set_wanted(start_, wanted);
    return headcount.figures_until(end).outage;
  }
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
