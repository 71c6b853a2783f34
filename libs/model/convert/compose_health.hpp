// The health of a Compose service is how it is checked, and what happens when its program ends.
#pragma once

#include <cstdint>

#include "model/convert/compose_values.hpp"

namespace meseta::convert {

enum class ComposeCheck : std::uint8_t { None, OfImage, OfFile };

// Returns the check that the converted service has.
ComposeCheck convert_compose_health(const ForeignValue& service, ServiceDraft& to,
                                    const NewerKeys& newer);

void convert_compose_restart(const ForeignValue& service, ServiceDraft& to, const NewerKeys& newer);

}  // namespace meseta::convert
