#include "backends/linux/services/master/service_source.hpp"

#include <algorithm>
#include <map>

#include "api/codec/ids.hpp"
#include "backends/linux/services/master/namespace_access.hpp"
#include "backends/linux/services/use/master_use.hpp"

namespace meseta {

namespace {

MeasuredService measured_service(const UseSnapshot& snapshot, FrameworkId framework,
                                 const services::ServiceStatus& service) {
  MeasuredService measured;
  if (const auto* const found = snapshot.find(framework, service.name); found && found->total) {
    const UseFigures& total = *found->total;
    measured = {total.cpus,   total.cpus_request,   total.throttled,
                total.memory, total.memory_request, total.restarts};
  }
  for (const services::VolumeStatus& one : service.volumes) {
    const VolumeUse* const volume = one.state == "used" ? snapshot.find(one) : nullptr;
    if (volume == nullptr || volume->size == 0) continue;
    measured.fill = std::max(measured.fill.value_or(0), volume->used * 1000 / volume->size);
  }
  return measured;
}

}  // namespace

ServiceSource service_source_of(const ClusterServices& cluster, const MasterUse& use,
                                const Master& master) {
  const auto all = [&cluster] {
    ServiceSource::Statuses statuses;
    for (const auto& [name, view] : cluster.views()) {
      auto& space_statuses = statuses[{name, view->principal}];
      for (const auto& service : view->services)
        space_statuses.emplace_back(service, &service->status);
    }
    return statuses;
  };
  const auto shows = [&master](const ServiceSource::Space& space, const Subject& reader) {
    const std::string caller = reader.principal.value_or(Text()).str();
    return NamespaceAccess(master.authorizer(),
                           {.space = space.first, .owner = space.second, .caller = caller})
        .may_see();
  };
  const auto measured = [&cluster, &use]() -> ServiceSource::Measurements {
    std::map<std::string, FrameworkId> ids;
    for (const auto& [name, view] : cluster.views())
      ids[name] = api::framework_id(view->framework_id);
    return [ids = std::move(ids), snapshot = use.snapshot()](
               const std::string& space, const services::ServiceStatus& service) {
      return measured_service(*snapshot, ids.at(space), service);
    };
  };
  return {all, shows, measured};
}

}  // namespace meseta
