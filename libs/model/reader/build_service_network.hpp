// The keys of a service that are about the private network.
#pragma once

#include "model/reader/build_services.hpp"

namespace meseta {

// `spec` has all other keys. `is_private`: the file has `private_network`.
void build_service_network(const scenario::ServiceOrJob& from, bool is_private,
                           const Building& building, services::ServiceSpec& spec);

}  // namespace meseta
