// build_service_network() reads the keys of a service that concern the private network.
#pragma once

#include "model/reader/build_services.hpp"

namespace meseta {

// Reads the keys for the private network into `spec`, whose other fields must already be set.
// `is_private` is true if the services file sets `private_network`.
void build_service_network(const scenario::ServiceOrJob& from, bool is_private,
                           const Building& building, services::ServiceSpec& spec);

}  // namespace meseta
