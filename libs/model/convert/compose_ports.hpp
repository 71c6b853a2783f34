// convert_compose_ports() converts the ports of a Compose service. In the private network they
// become published ports (`publish`). Outside that network they become ports of the agent
// (`ports`).
#pragma once

#include "model/convert/service_draft.hpp"

namespace meseta::convert {

// Converts the ports and the `network_mode` of the service. `is_closed` is true if all networks of
// the service are internal, in which case no port is published.
void convert_compose_ports(const ForeignValue& service, bool is_closed, ServiceDraft& to);

}  // namespace meseta::convert
