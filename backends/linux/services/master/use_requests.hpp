// This file serves GET requests to kUseRoute, which returns the measured resource use of services.
// The response covers the namespaces that the caller may see, and the state folders whose framework
// and tasks the caller may view.
#pragma once

#include <memory>

#include "backends/linux/io/net/http_exchange.hpp"
#include "backends/linux/services/master/cluster_services.hpp"
#include "backends/linux/services/master/services_caller.hpp"

namespace meseta {

class Master;
class MasterUse;

struct UseSources {
  const Master& master;
  const ClusterServices& cluster;
  MasterUse& use;
};

void answer_use_request(const UseSources& sources, const ServicesCaller& caller,
                        const HttpRequest& request, const std::shared_ptr<HttpExchange>& exchange);

}  // namespace meseta
