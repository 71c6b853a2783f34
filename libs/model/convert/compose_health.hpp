// These functions convert the health check and the restart policy of a Compose service.
#pragma once

#include <cstdint>

#include "model/convert/compose_values.hpp"

namespace meseta::convert {

enum class ComposeCheck : std::uint8_t { None, FromImage, FromFile };

// Converts the service's `healthcheck`. Returns where the resulting check comes from: the image,
// the Compose file, or None if the service has no check.
ComposeCheck convert_compose_health(const ForeignValue& service, ServiceDraft& to,
                                    const NewerKeys& newer);

void convert_compose_restart(const ForeignValue& service, ServiceDraft& to, const NewerKeys& newer);

}  // namespace meseta::convert
