// The ports of a Compose service are published in the private network, and are ports of its agent
// outside that network.
#pragma once

#include "model/convert/service_draft.hpp"

namespace meseta::convert {

// Also converts `network_mode`. A service that `is_closed` has only internal networks.
void convert_compose_ports(const ForeignValue& service, bool is_closed, ServiceDraft& to);

}  // namespace meseta::convert
