// convert_compose_service() converts the keys of a Compose service that involve no other service
// and no file: its command, its resources, its placement and its update settings.
#pragma once

#include "model/convert/compose_values.hpp"

namespace meseta::convert {

// Converts the command, resources, placement and update settings of the Compose service `from`. The
// `image` of `to` must already be set.
void convert_compose_service(const ForeignValue& from, ServiceDraft& to, const NewerKeys& newer);

// Converts a Compose size to megabytes, for example `1g` to `1024MB`. A number without a unit
// counts bytes. Returns `text` unchanged if it is not a size.
[[nodiscard]] std::string compose_size(const std::string& text);

}  // namespace meseta::convert
