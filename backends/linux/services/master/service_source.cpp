#include "backends/linux/services/master/service_source.hpp"

#include "backends/linux/services/master/namespace_access.hpp"

namespace meseta {

ServiceSource service_source_of(const ClusterServices& cluster, const Master& master) {
  const auto all = [&cluster] {
    ServiceSource::Statuses statuses;
    for (const auto& [name, view] : cluster.views()) {
      auto& its = statuses[{name, view->principal}];
      for (const auto& service : view->services) its.emplace_back(service, &service->status);
    }
    return statuses;
  };
  const auto shows = [&master](const ServiceSource::Space& space, const Subject& reader) {
    const std::string caller = reader.principal.value_or(Text()).str();
    return NamespaceAccess(master.authorizer(),
                           {.space = space.first, .owner = space.second, .caller = caller})
        .may_see();
  };
  return {all, shows};
}

}  // namespace meseta
